/**
 * Builds the warning that a pause holds back the messages which a subcommand, such as `retry` or `dead --requeue`, has
 * just made ready.
 */
import { printable, shellWord } from '../contract/text/safe-text.ts'
import { onDriver } from '../diagnosis/open.ts'
import { readPausedKeys } from '../diagnosis/paused-keys.ts'
import { commandLine } from './output.ts'
import type { OpenedQueue } from './store.ts'

/**
 * Resolves to a warning line if the queue or one of its keys is paused, and otherwise to `''`. With `key`, pauses of
 * other keys are ignored.
 */
export async function describePauses(opened: OpenedQueue, url: string, key?: string): Promise<string> {
  const { backend, queue, settings } = opened
  const resume = (...flags: string[]): string => commandLine('resume', url, [queue.name], flags)
  if ((await queue.stats()).paused)
    return `\nThe queue is paused, so no message starts until you resume it: ${resume()}`
  const paused = await onDriver(backend, queue.name, (driver) => readPausedKeys(driver, settings))
  const [first] = paused.filter((each) => each === (key ?? each))
  if (first === undefined) return ''
  const effect = `Key ${shellWord(first)} is paused, so none of its messages starts until you resume it`
  return `\n${printable(`${effect}: ${resume('--key', first)}`)}`
}

/** Resolves to a warning line if a pause holds back the message `id`, and otherwise to `''`. */
export async function describePauseOf(opened: OpenedQueue, id: string, url: string): Promise<string> {
  const { backend, queue } = opened
  if ((await queue.explain(id)).state !== 'paused') return ''
  const message = await onDriver(backend, queue.name, (driver) => driver.inspect(id, { withoutPayload: true }))
  return describePauses(opened, url, message?.key)
}

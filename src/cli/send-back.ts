/**
 * Implements `millrace retry --from`, which takes dead letters that `deadLetter({ to })` has moved to another queue,
 * and returns them to the queue in which they failed.
 */
import { abortable } from 'abort-controller-x'
import { printable, shellWord } from '../contract/text/safe-text.ts'
import type { Choice } from '../diagnosis/matching.ts'
import { count } from '../diagnosis/words.ts'
import type { Queue, RequeueReport } from '../index.ts'
import { chooseLetters } from '../steering/dead-letters.ts'
import { chooseRouted, remakeHome } from '../steering/routed-letters.ts'
import { WholeScan } from '../steering/scan.ts'
import { describeLeftOut, flagsOfChoice, IN_TERMINAL } from './choice.ts'
import { mayGoOn } from './confirm.ts'
import { commandLine, type OutputOptions, print } from './output.ts'
import { describePauses } from './pauses.ts'
import { ProgressLine } from './progress.ts'
import { backendOf, type OpenedQueue, onBackend, openExisting } from './store.ts'
import { report } from './verbs/steer.ts'

export interface SendBackOptions extends OutputOptions, Omit<Choice, 'id'> {
  readonly url: string
  readonly yes?: true
}

/**
 * Opens the original queue and the queue that holds its dead letters, which may be in another store, and runs `work` on
 * them. `work` must stop when the signal aborts.
 */
export function onBothQueues(
  {
    url,
    name,
    fromUrl,
    from,
    create,
  }: Readonly<Record<'url' | 'name' | 'fromUrl' | 'from', string> & { create?: true | undefined }>,
  work: (home: OpenedQueue, from: Queue, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  return onBackend(
    url,
    async (backend, signal) => {
      const other = fromUrl === url ? undefined : await backendOf(fromUrl, false, '')
      const hint = other ? '' : '. For a queue in another store, add --from-url'
      const homeHint = other
        ? ''
        : '. If it is in another store, name that store first, and this one as --from-url. If it was removed, add --create'
      try {
        if (create) {
          const { settings } = await abortable(signal, openExisting(other ?? backend, from, hint))
          await abortable(signal, remakeHome(backend, name, settings.codec))
        }
        const home = await abortable(signal, openExisting(backend, name, homeHint))
        await work(home, (await abortable(signal, openExisting(other ?? backend, from, hint))).queue, signal)
      } finally {
        await other?.close()
      }
    },
    { endsItself: true },
  )
}

export async function sendOne(
  home: Queue,
  from: Queue,
  id: string,
  payload: unknown,
  options: OutputOptions,
): Promise<void> {
  const { requeued, left } = await home.deadLetters.requeue(id, { from, payload })
  const [letter, first, other] = [id, home.name, from.name].map(shellWord)
  const [cause] = left
  if (requeued > 0) return report(id, 'requeued', `${letter} is back in ${first}, and begins with attempt 1.`, options)
  if (!cause) return report(id, 'unknown', `${other} has no dead letter ${letter} of ${first}.`, options)
  report(id, cause.why, `${letter} stays in ${other}: ${printable(cause.sentence)}.`, options)
  process.exitCode = 1
}

export async function sendAll(
  opened: OpenedQueue,
  from: Queue,
  options: SendBackOptions,
  signal: AbortSignal,
): Promise<void> {
  const home = opened.queue
  const [first, other] = [home.name, from.name].map(shellWord)
  const line = new ProgressLine()
  line.show(`Reading ${other}`, 0, 1)
  const { chosen, others, filter } = await chooseRouted(home, from, options, signal).finally(() => line.clear())
  const show = (result: RequeueReport, text: string): void =>
    print({ queue: home.name, from: from.name, ...result }, options, () => text)
  if (chosen === 0) {
    if (others > 0) process.exitCode = 1
    const none = `${other} has no matching dead letters from ${first}. ${describeLeftOut(others)}`.trimEnd()
    return show({ requeued: 0, left: [] }, none + (await describeOwn(home, options)))
  }
  const action = `send ${count(chosen, 'letter')} from ${other} back to ${first}`
  if (!(await abortable(signal, mayGoOn(action, options)))) return

  let sent = 0
  const onProgress = ({ requeued, left }: { requeued: number; left: number }): void => {
    sent = requeued
    line.show(`Sent back ${requeued} of ${chosen}`, requeued + left, chosen)
  }
  onProgress({ requeued: 0, left: 0 })
  const sending = home.deadLetters.requeueAll({ from, filter, signal, onProgress }).finally(() => line.clear())
  const result = await sending.catch((error) => {
    process.stderr.write(`Stopped after ${sent} of ${chosen}. The same command sends the rest.\n`)
    throw error
  })
  const causes = result.left.map(
    (each) => `${each.count} left in ${other}, such as ${shellWord(each.id)}: ${printable(each.sentence)}.`,
  )
  const pauses = result.requeued > 0 ? await describePauses(opened, options.url, options.key) : ''
  show(
    result,
    [`${result.requeued} sent back to ${first}.${pauses}`, ...causes].join('\n') + (await describeOwn(home, options)),
  )
  if (causes.length > 0) process.exitCode = 1
}

/**
 * Returns a note if the original queue also has matching dead letters of its own, because `--from` does not requeue
 * those. With `--json`, there is no note.
 */
async function describeOwn(home: Queue, { url, json, ...choice }: SendBackOptions): Promise<string> {
  if (json) return ''
  const { dead } = await home.stats()
  const own = (await chooseLetters(new WholeScan(home), dead, choice, { grouping: IN_TERMINAL })).groups.count
  if (own === 0) return ''
  const line = commandLine('dead', url, [home.name], [...flagsOfChoice(choice), '--requeue'])
  return `\n${shellWord(home.name)} still keeps ${count(own, 'dead letter')} of its own. To requeue: ${line}`
}

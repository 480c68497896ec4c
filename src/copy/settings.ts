/**
 * Copies a queue's settings and pauses from the source store to the target, and compares them. `copyStore` applies
 * temporary settings before it imports the messages, and the final ones afterwards.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ExportedQueue, SharedSettings } from '../contract/driver/driver.ts'
import { withDefaults } from '../contract/settings/retries.ts'
import type { Side } from './side.ts'

type Settings = Partial<SharedSettings>

/**
 * Makes the target's settings and pauses equal to those of `source`. It sends only the differences, because each of
 * these calls also makes the target process its due delays and leases.
 */
export async function copySettings(to: Side, source: ExportedQueue): Promise<void> {
  const { settings, paused, pausedKeys } = source
  const present = await to.read()
  if (Object.keys(present.settings).length === 0) await to.call((driver) => driver.settings(settings))
  else if (!haveSameSettings(source, present)) await to.call((driver) => driver.configure(settingsFor(source, present)))
  if (paused !== present.paused) await to.call((driver) => (paused ? driver.pause() : driver.resume()))
  const [wanted, found] = [new Set(pausedKeys), new Set((await to.read()).pausedKeys)]
  for (const key of wanted) if (!found.has(key)) await to.call((driver) => driver.pause(key))
  for (const key of found) if (!wanted.has(key)) await to.call((driver) => driver.resume(key))
}

/**
 * Returns the temporary state that a queue has in the target until the copy is verified. It is paused, so that workers
 * of any release leave the half-copied store alone. Its dead-letter retention is off, so that the store does not delete
 * dead letters as they arrive.
 */
export function duringCopy(queue: ExportedQueue): ExportedQueue {
  if (!queue.settings.retention) return { ...queue, paused: true }
  const { deadMs: _, maxDead: __, ...retention } = queue.settings.retention
  return { ...queue, paused: true, settings: { ...queue.settings, retention } }
}

export function haveSameSettings(source: ExportedQueue, target: ExportedQueue): boolean {
  return isDeepStrictEqual(settingsFor(source, target), target.settings)
}

export function haveSamePauses(source: ExportedQueue, target: ExportedQueue): boolean {
  return source.paused === target.paused && isDeepStrictEqual(new Set(source.pausedKeys), new Set(target.pausedKeys))
}

/** Returns the source's settings, plus the default value for each setting that only the target has. */
function settingsFor(source: ExportedQueue, target: ExportedQueue): Settings {
  const names = Object.keys(target.settings) as (keyof Settings)[]
  const all = withDefaults(source.settings)
  return { ...Object.fromEntries(names.map((name) => [name, all[name] ?? null])), ...source.settings }
}

/**
 * Gives a queue of the target the settings and the pauses of the source.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ExportedQueue, SharedSettings } from '../contract/driver/driver.ts'
import { withDefaults } from '../contract/settings/retries.ts'
import type { Side } from './side.ts'

type Settings = Partial<SharedSettings>

/** Sends only what differs, because each of these calls also does what is due in the target. */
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
 * The queue as the target has it until the comparison is over. The pause keeps the workers of each release away from half a store.
 * With a retention, the store could delete dead letters as they arrive.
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

/** The settings of the source, and the default for each setting that only the target has. */
function settingsFor(source: ExportedQueue, target: ExportedQueue): Settings {
  const names = Object.keys(target.settings) as (keyof Settings)[]
  const all = withDefaults(source.settings)
  return { ...Object.fromEntries(names.map((name) => [name, all[name] ?? null])), ...source.settings }
}

/** The notation of times: `0`, `0.5s`, `1h30m` or `2d`, counted from the start of a play. */
import { asyncScheduler } from 'rxjs'
import { wait } from '../../../support/pipelines.ts'

export const [SECOND, MINUTE, HOUR, DAY] = [1_000, 60_000, 3_600_000, 86_400_000]
export const START = Date.UTC(2030, 0, 1)
const UNITS = { d: DAY, h: HOUR, m: MINUTE, s: SECOND }

/** A number stays as it is. */
export function ms(time: string | number): number {
  if (typeof time === 'number') return time
  if (!/^(0|([\d.]+[dhms])+)$/.test(time)) throw new Error(`"${time}" is no time`)
  return Math.round(time.matchAll(/([\d.]+)(\D)/g).reduce((sum, [, count, unit]) => sum + count * UNITS[unit], 0))
}

export function timeOf(elapsedMs: number): string {
  const [d, h, m] = [elapsedMs / DAY, (elapsedMs % DAY) / HOUR, (elapsedMs % HOUR) / MINUTE].map(Math.floor)
  const counts = Object.entries({ d, h, m, s: (elapsedMs % MINUTE) / SECOND })
  return counts.map(([unit, count]) => (count > 0 ? count + unit : '')).join('') || '0'
}

export const elapsed = () => asyncScheduler.now() - START
/** The epoch milliseconds of a time. */
export const date = (time: string | number) => START + ms(time)

/** Lets the clock run to this time, and waits for all that happens then. */
export async function at(time: string | number): Promise<void> {
  if (ms(time) < elapsed()) throw new Error(`the play is past ${time}: it is ${timeOf(elapsed())}`)
  await wait(ms(time) - elapsed())
  await wait(0)
}

/** Whether a timeline such as `a@0 b@1m3s` fits a pattern such as `a b@1m..1m6s`. An entry without a time fits each time. */
export function fits(timeline: string, pattern: string): boolean {
  const [entries, wanted] = [timeline, pattern].map((text) => text.split(' ').map((entry) => entry.split('@')))
  const fitsEntry = ([name, time], [wantedName, range]) => {
    if (name !== wantedName || range === undefined) return name === wantedName
    const [from, to = from] = range.split('..').map(ms)
    return time !== undefined && ms(time) >= from && ms(time) <= to
  }
  return entries.length === wanted.length && entries.every((entry, index) => fitsEntry(entry, wanted[index]))
}

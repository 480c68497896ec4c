/** Judges how long the healthy tenants of one program have waited: from the enqueue of a message to its last effect. */
import type { Violation } from '../../workload/checker/check.ts'
import { quantile } from '../../workload/quantile.ts'
import { ROWS } from '../../workload/readme-programs.ts'
import type { Producer } from './producer.ts'
import type { Effect } from './worker.ts'

const MAX_WAIT_MS = 2_000

/** The messages that were sent from one instant until another. */
export type Span = readonly [from: number, until: number]

/** The wait of an unfinished message is infinite. */
export function waitsOf(
  { program, sentAt }: Producer,
  effects: readonly Effect[],
  [from, until]: Span = [0, Infinity],
): number[] {
  const latestFirst = effects.toSorted((one, other) => other.at - one.at)
  const firstAt = new Map(latestFirst.map(({ id, row, at }) => [`${id} ${row}`, at]))
  const doneAt = (id: number) =>
    Math.max(...Array.from({ length: ROWS[program] }, (_, row) => firstAt.get(`${id} ${row}`) ?? Infinity))
  return [...sentAt].filter(([, at]) => at >= from && at < until).map(([id, at]) => doneAt(id) - at)
}

export async function judge(producer: Producer, effects: readonly Effect[], spans: Readonly<Record<string, Span>>) {
  const { program, queue, refusedAt } = producer
  const violations: Violation[] = []
  const peaks: Record<string, number> = {}
  const expect = (rule: string, holds: boolean, detail: string) => {
    if (!holds) violations.push({ rule, detail: `${program}: ${detail}` })
  }
  for (const [when, span] of Object.entries(spans)) {
    const waits = waitsOf(producer, effects, span)
    const ms = quantile(waits, 0.99)
    const refused = refusedAt.filter((at) => at >= span[0] && at < span[1]).length
    peaks[`ms for 99 % of ${waits.length} messages of ${program} ${when} (median ${quantile(waits, 0.5)} ms)`] = ms
    expect('99 % of the healthy messages wait under 2 s', ms < MAX_WAIT_MS, `${ms} ms ${when}`)
    expect('a healthy store takes each message', refused === 0, `${refused} enqueues failed ${when}`)
  }
  const unfinished = waitsOf(producer, effects).filter((ms) => ms === Infinity).length
  const { dead } = await queue.stats()
  expect('each healthy message is done', unfinished === 0, `${unfinished} are not`)
  expect('no message dies', dead === 0, `${dead} are dead`)
  return { violations, peaks }
}

/**
 * The diagnosis rule that reports `limited` when one worker has claimed and buffered the backlog, so that the other
 * workers find no message. `findings.ts` calls it.
 */
import type { Finding } from '../../contract/monitoring/finding.ts'
import { largestHoard, MIN_HOARD } from '../../engine/observe/hoard.ts'
import { amount } from '../words.ts'
import { type Facts, listedAmong } from './facts.ts'

/** A worker is reported if it holds at least this many times its fair share of the claims. */
const UNEVEN = 1.5

export function hoarding({ pipelines, stats }: Facts): Finding | undefined {
  const workers = pipelines.reduce((sum, { workers }) => sum + workers, 0)
  const { hoard } = largestHoard(pipelines.flatMap(({ details }) => details.map(({ hoard }) => hoard)))
  if (!hoard || stats.ready > 0) return undefined
  // The worker's report is older than `stats`, so cap its count at the current number of claims.
  const count = Math.min(hoard.count, stats.claimed)
  if (count < MIN_HOARD || count * workers < UNEVEN * stats.claimed) return undefined
  return {
    code: 'limited',
    severity: 'note',
    sentence: `One of ${workers} workers holds ${amount(count)} messages that wait for ${hoard.waitsFor}, so the other workers cannot take them.`,
    remedy: { text: hoard.remedy + listedAmong('claimed') },
  }
}

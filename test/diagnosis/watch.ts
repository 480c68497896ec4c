import { type Details, readDetails, type Sample } from '../../src/diagnosis/evidence.ts'
import { findingsOf } from '../../src/diagnosis/findings.ts'
import { openQueueOf } from '../../src/engine/store/open-queue.ts'
import { frames } from '../support/marbles/handlers.ts'

/** Samples as the dashboard does, and answers the last findings. */
export async function watch(queue, seconds) {
  const { driver, clock } = openQueueOf(queue)
  const samples: Sample[] = []
  let details: Details | undefined
  for (let at = 0; at <= seconds; at += 2) {
    samples.push({ stats: await queue.stats(), at: clock.now() })
    details = await readDetails(driver, samples.at(-1), details)
    await frames(2_000)
  }
  return findingsOf('jobs', samples, details)
}

/** This test needs the git history. `npm run simulate -- --opposites COMMIT` shows the plays of a commit. */
import { expect, it } from 'vitest'
import { judgeOpposites } from './judge.js'

const FIVE_ATTEMPTS_FOR_ALL = '786cab87'
/** The jitter of four waits, or the time in which a suspect of a crash yields to another. */
const SLACK_MS = 15_000

it('a wait for a bad message ends as soon as on 0.15.0, unless that message hangs, or has until its next slot', async () => {
  const [before, today] = await Promise.all([judgeOpposites(FIVE_ATTEMPTS_FOR_ALL), judgeOpposites()])
  const later = today.filter(
    ({ calls, waitMs }, at) => calls > before[at].calls || waitMs > before[at].waitMs + SLACK_MS,
  )
  expect(new Set(later.map(({ trouble }) => trouble))).toEqual(
    new Set(['a message always hangs', 'a schedule has its next slot']),
  )
})

/**
 * The cost of a row, a message and a download in memory, beside the last release, Effect, Readable.map and p-map.
 *
 * Words choose the scenarios: `rows:`, `messages:`, `downloads:`, `keys:` or `batches:`.
 */
import { ROOT } from '../test/support/releases/live/build-release.js'
import { installPeers } from './support/peers.js'
import { buildCommit, contender } from './support/release/beside.js'
import type { Job } from './support/release/child.js'
import { LAST_RELEASE } from './support/release/last.js'
import { runBench } from './support/runner.js'
import type { Scenario } from './support/scenario.js'
import { chosen, MANY_ROUNDS, scaled } from './support/trial.js'

const LANES = 8

installPeers()
const released = buildCommit(LAST_RELEASE)

/** The last release runs the first load too, and is the baseline. */
function scenario(title: string, count: number, loads: readonly [Job['load'], ...Job['load'][]]): Scenario {
  const job = { root: ROOT, store: 'memory', lanes: LANES, count: scaled(count) } as const
  return {
    title: `${title}, ${job.count} operations`,
    baseline: LAST_RELEASE,
    staysWarm: true,
    contenders: [
      contender(undefined, LAST_RELEASE, { ...job, root: released, load: loads[0] }),
      ...loads.map((load) => contender(undefined, load, { ...job, load })),
    ],
  }
}

await runBench({
  title: `the cost of the engine, with ${LANES} lanes and calls that do nothing`,
  payload: 'a row has four short fields, and a message 200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'rxjs', 'effect', 'p-map'],
  notes: ['Each contender has a process of its own. The peers have no queue, lease or ack.'],
  scenarios: chosen([
    scenario('rows: a split, a stage and batches of 500', 100_000, [
      'rows',
      'rows under runWorker',
      'arrays of rows',
      'rows in Effect',
      'rows in Readable.map',
      'rows in p-map',
    ]),
    { ...scenario('messages: one handler', 20_000, ['messages', 'messages under runWorker']), rounds: MANY_ROUNDS },
    {
      ...scenario('downloads: 1 MB, shrunk, in batches of 500', 2_000, ['downloads', 'downloads under runWorker']),
      rounds: 1,
      isCold: true,
    },
    scenario('keys: one handler, 50 keys under perKey', 20_000, ['keys', 'keys under runWorker']),
    scenario('batches: 10,000 rows beside 500', 60_000, ['rows in large batches', 'rows']),
  ]),
})

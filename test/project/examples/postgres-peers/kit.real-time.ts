/** The parts that the comparisons with pg-boss and graphile-worker share. Both libraries are peers of the benches. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { PEERS_FOLDER } from '../../../../bench/support/peers.ts'
import { bundled } from '../../../support/bundled.ts'
import { Child, STEADY } from '../../../support/child.ts'
import { pause } from '../../../support/real-time.ts'
import { gate, until } from '../../../support/wait.ts'
import { finish } from '../bullmq/comparing.ts'

const doomedWorker = await bundled(new URL('children/doomed-worker.ts', import.meta.url))

/** Kills a worker process in the middle of its first job, and lets the library notice that. */
export async function crash(app): Promise<void> {
  const path = app.library === 'Millrace' ? '' : createRequire(join(PEERS_FOLDER, 'package.json')).resolve(app.library)
  const child = new Child<string>(doomedWorker, [app.library, app.url, app.name, path], [process.execPath, STEADY])
  app.calls.push(await child.hear())
  await child.kill()
  await app.endLocks?.()
}

/**
 * Adds four jobs with the same options: `a`, then `b` and `c` while `a` runs, and `d` when the others have ended.
 * Fulfils with the calls, in which `|` is the end of `a`. Waits for as many calls before that end as `expected` has.
 */
export async function addAroundOneJob(app, options: object, expected: string): Promise<string> {
  const [ends, blockerEnds] = [gate(), gate()]
  const calls = () => app.calls.filter((id) => id !== 'blocker').join('')
  await app.add('mail', 'a', options)
  await app.start(({ id }) => ({ a: ends, blocker: blockerEnds })[id]?.promise)
  await until('a runs', () => app.calls.length === 1)
  // The second lane must not take `b` before `c` is there.
  await app.add('mail', 'blocker', { peer: { singletonKey: 'other' } })
  await until('both lanes are busy', () => app.calls.length === 2)
  for (const id of 'bc') await app.add('mail', id, options)
  blockerEnds.open()
  await until('the expected jobs have begun', () => calls().length >= expected.indexOf('|'))
  // Time for a poll, in which no further job may begin.
  await pause(700)
  app.calls.push('|')
  ends.open()
  await until('no job is open', async () => (await app.countOpen()) === 0)
  await app.add('mail', 'd', options)
  await finish(app)
  return calls()
}

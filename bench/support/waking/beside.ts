/** The latency of waking in today's build, beside that in the last release. */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Queue } from 'millrace'
import { ROOT } from '../../../test/support/releases/live/build-release.ts'
import { PAYLOAD, type Payload } from '../messages.ts'
import { buildInTemp, LAST_RELEASE } from '../release/last.ts'
import type { Contender, Scenario } from '../scenario.ts'
import { scaled } from '../trial.ts'
import { type Build, openQueues, type Way } from './builds.ts'
import { measureLatency, sendTo } from './scenarios.ts'
import type { Started, Store } from './stores.ts'

/** Many short rounds, so that a busy host slows down all contenders alike. */
const [ROUNDS, MESSAGES] = [15, scaled(20)]
/** A worker that has just started must still subscribe to its hints. */
const SETTLING_MS = scaled(150)

export function besideScenario({ clients: [client], start }: Store, way: Way): Scenario {
  const store = client.replace('millrace/', '') as Build['store']
  const contenderOf = (name: string, rootOf: () => string): Contender => {
    let server: Started
    let queue: Queue<Payload>
    let child: ChildProcess
    const ask = (request: 'start' | 'stop') => Promise.all([once(child, 'message'), child.send(request)])
    return {
      name,
      async setUp() {
        server = await start()
        const build: Build = { root: rootOf(), store, url: server.url }
        queue = (await openQueues(build)).queue
        child = fork(new URL('./build-process.ts', import.meta.url), [JSON.stringify(build), way])
        child.on('exit', (code) => assert.equal(code, 0, `the worker of ${name} has failed`))
        await once(child, 'message')
      },
      // The worker runs only during its own round. Otherwise its idle work would slow down the other contenders.
      async run() {
        await ask('start')
        await sleep(SETTLING_MS)
        const sample = await measureLatency(() => sendTo(child, () => queue.enqueue(PAYLOAD)), MESSAGES)
        await ask('stop')
        return sample
      },
      async tearDown() {
        if (child) await Promise.all([once(child, 'exit'), child.disconnect()])
        await queue?.close()
        await server?.stop()
      },
    }
  }
  return {
    title: `beside ${LAST_RELEASE}: waking ${way} on ${store}`,
    baseline: LAST_RELEASE,
    rounds: ROUNDS,
    staysWarm: true,
    contenders: [
      contenderOf('today', () => ROOT),
      contenderOf(LAST_RELEASE, () => buildInTemp(LAST_RELEASE)),
      contenderOf('today again', () => ROOT),
    ],
  }
}

/** Measures three worker processes with and without keys, and compares the queue without keys with the last release. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { ROOT } from '../../../test/support/releases/live/build-release.js'
import { fill, PAYLOAD } from '../messages.js'
import { buildInTemp, LAST_RELEASE } from '../release/last.js'
import type { Contender, Sample, Scenario } from '../scenario.js'
import { scaled } from '../trial.js'
import type { Server } from './server.js'
import { BATCH } from './store.js'

const WORKER = fileURLToPath(new URL('keys-worker.ts', import.meta.url))
const [MESSAGES, KEYS, WORKERS] = [scaled(10_000), 1_000, 3]

export function keysScenario(server: Server): Scenario {
  const plain = contender('no keys', server, false, () => ROOT)
  const keyed = contender(`${KEYS} keys`, server, true, () => ROOT)
  const earlier = contender(`no keys, ${LAST_RELEASE}`, server, false, () => buildInTemp(LAST_RELEASE))
  return {
    title: `keys: ${MESSAGES} messages, ${WORKERS} workers of ten lanes`,
    baseline: plain.name,
    goal: { contender: keyed.name, ratio: 0.5 },
    contenders: [plain, keyed, earlier],
  }
}

/** The processes serve all rounds, so that the warm-up round warms them. */
function contender(name: string, server: Server, hasKeys: boolean, build: () => string): Contender {
  let workers: ChildProcess[] = []
  const allAnswer = (): Promise<unknown> => Promise.all(workers.map((worker) => once(worker, 'message')))
  async function run(): Promise<Sample> {
    await server.clear()
    const queue = new Queue('bench', { backend: etcdBackend(server.url), ...(hasKeys && { perKey: {} }) })
    let count = 0
    const entry = () => ({ payload: PAYLOAD, ...(hasKeys && { key: `tenant-${count++ % KEYS}` }) })
    await fill(MESSAGES, (payloads) => queue.enqueueAll(payloads.map(entry)), BATCH)
    const [before, began] = [await server.requests(), performance.now()]
    for (const worker of workers) worker.send('work')
    await allAnswer()
    const elapsedMs = performance.now() - began
    const requests = (await server.requests()) - before
    const { ackedTotal: operations } = await queue.stats()
    await queue.close()
    return { operations, elapsedMs, amounts: { 'requests for 1,000 messages': (1_000 * requests) / operations } }
  }
  return {
    name,
    setUp: async () => {
      const root = build()
      workers = Array.from({ length: WORKERS }, () => fork(WORKER, [root, server.url]))
      await allAnswer()
    },
    run,
    tearDown: async () => {
      for (const worker of workers) worker.disconnect()
    },
  }
}

// Claims, acks and leases of a full queue in memory, beside a queue that only calls a function.
import { drain, mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import PQueue from 'p-queue'
import { runBench } from './support/runner.js'
import { timed } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

const MESSAGES = scaled(100_000)
const PAYLOADS = new Array(MESSAGES).fill({ text: 'x'.repeat(189) })

/** Fills a queue that is paused. Returns a function that works until it is empty. */
type Fill = (lanes: number) => Promise<() => Promise<unknown>>

/** The handler of every contender. */
async function work(): Promise<void> {}

const CONTENDERS: Readonly<Record<string, Fill>> = {
  async millrace(lanes) {
    const queue = new Queue('bench', { backend: memoryBackend() })
    await queue.enqueueAll(PAYLOADS.map((payload) => ({ payload })))
    return async () => {
      await drain(pipe(queue.source(), mergeMap(work, lanes)))
      await queue.close()
    }
  },
  async 'p-queue'(lanes) {
    const queue = new PQueue({ concurrency: lanes, autoStart: false })
    for (const _ of PAYLOADS) void queue.add(work)
    return () => queue.start().onIdle()
  },
}

await runBench({
  title: 'memory: claim, settle, leases on',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'p-queue', 'rxjs'],
  scenarios: chosen(
    [1, 10, 100].map((lanes) => ({
      title: `${MESSAGES} messages, no-op async handler, n = ${lanes}`,
      baseline: 'millrace',
      contenders: Object.entries(CONTENDERS).map(([name, fill]) => ({
        name,
        run: async () => timed(MESSAGES, await fill(lanes)),
      })),
    })),
  ),
})

/** The places in which something waits for a bad message. */
import { consume, flatMapPayload, mergeMap, pipe, Queue, run, runWorker } from 'millrace'
import { Schedules, Workflow } from 'millrace/workflow'
import { lastValueFrom, type Observable, tap } from 'rxjs'
import { upTo } from '../../../support/pipelines.ts'
import { WAYS } from '../../../support/service-outages/ways.ts'
import { sleep } from '../../workload/actor.ts'
import { DAY, HOUR, MINUTE, SECOND } from '../units.ts'
import { BAD, type Host, type Producer, type Trouble } from './play.ts'

/** Five attempts wait for at most 15 s in all. */
const FIVE_ATTEMPTS_MS = 18 * SECOND
/** Five leases, and the good message that runs before the suspect. */
const FIVE_CRASHES_MS = 3 * MINUTE

const quiet = { onWarning() {} }
const OF_PIPELINES = ['runWorker', 'run', 'subscription'] as const

function runPipeline({ way, signal }: Host, flow: Observable<unknown>): Promise<unknown> {
  if (way === 'runWorker') return runWorker(flow, { signal, handleSignals: false })
  return way === 'run' ? run(flow, { signal }) : lastValueFrom(flow)
}

async function until(isDone: () => Promise<boolean>, everyMs = 100): Promise<void> {
  while (!(await isDone())) await sleep(everyMs)
}

const untilDead = (queue: Queue<number>, everyMs?: number) => until(async () => (await queue.stats()).dead > 0, everyMs)

async function sendAndAwaitDeath({ queue }: Producer): Promise<void> {
  await queue.enqueue(BAD, { key: 'anna' })
  await untilDead(queue)
}

const withRoom = (options: Trouble['options']): Trouble => ({
  options,
  maxMs: FIVE_ATTEMPTS_MS,
  wait: sendAndAwaitDeath,
})

export const TROUBLES: Record<string, Trouble> = {
  'a script waits for its queue': {
    maxMs: FIVE_ATTEMPTS_MS,
    work: ({ way, queue, handle, signal }) => WAYS[way](queue, handle, { signal, until: 'idle' }),
    wait: ({ queue, sendGood, workerEnded }) => Promise.all([queue.enqueue(BAD), sendGood(), workerEnded]),
  },

  'a run waits for its step': {
    maxMs: FIVE_ATTEMPTS_MS,
    async wait({ backend, queue }) {
      const order = new Workflow<null, unknown>('order', { backend, ...quiet })
      void order.work((steps) => steps.step('charge', queue, BAD), { onFailure() {} })
      await order.start(null, { id: 'order-1' })
      await order.outcome('order-1')
    },
  },

  'a producer waits for room under maxLength': withRoom({ limits: { maxLength: 10 } }),
  'a producer waits for room under maxBytes': withRoom({ limits: { maxBytes: 1_000 } }),
  'a producer waits for room under perKey.maxLength': withRoom({ perKey: { maxLength: 10 } }),

  'a key needs the places of its bad messages': {
    options: { perKey: { concurrency: 2 } },
    // The good message takes ten seconds.
    maxMs: FIVE_ATTEMPTS_MS + 10 * SECOND,
    async wait({ queue }) {
      await queue.enqueueAll([BAD, BAD].map((payload) => ({ payload, key: 'anna' })))
      await sleep(16 * SECOND)
      await queue.enqueue(0, { key: 'anna' })
      await until(async () => (await queue.stats()).ackedTotal > 0)
    },
  },

  'an ephemeral queue keeps the message': {
    options: { ephemeral: true },
    maxMs: FIVE_ATTEMPTS_MS,
    async wait({ queue }) {
      await queue.enqueue(BAD)
      await until(async () => (await queue.size()) === 0 && (await queue.stats()).droppedTotal > 0)
    },
  },

  'the good rows of a file wait for a bad one': {
    ways: OF_PIPELINES,
    maxMs: FIVE_ATTEMPTS_MS,
    work(host) {
      const to = new Queue<number>('bad-rows', { backend: host.backend, ...quiet })
      const rows = flatMapPayload(() => [1, BAD, 2, 3], { setAside: { to } })
      const save = mergeMap((row: { payload: number }) => row.payload === BAD && host.handle(row), 1)
      return runPipeline(host, pipe(host.queue.source(), rows, save))
    },
    async wait({ queue }) {
      await queue.enqueue(0)
      await until(async () => (await queue.stats()).ackedTotal > 0)
    },
  },

  'a schedule has its next slot': {
    maxMs: 10 * MINUTE,
    async wait({ backend, queue }) {
      const schedules = new Schedules('clock', { backend, ...quiet })
      void schedules.work()
      await schedules.set('report', queue, BAD, { everyMs: 10 * MINUTE })
      await untilDead(queue, SECOND)
    },
  },

  'a message ends its stream': {
    ways: OF_PIPELINES,
    maxMs: FIVE_ATTEMPTS_MS + 5 * SECOND,
    work(host) {
      const check = tap<{ payload: number }>((delivery) => {
        host.handle(delivery).catch(() => {})
        throw new Error('the payload has no name')
      })
      return runPipeline(host, pipe(host.queue.source(), check, mergeMap(host.handle, 1)))
    },
    wait: sendAndAwaitDeath,
  },

  'a message ends its loop': {
    ways: ['loop'],
    maxMs: FIVE_ATTEMPTS_MS + 5 * SECOND,
    async work({ queue, handle }) {
      for await (const delivery of queue.source()) await handle(delivery).then(delivery.ack)
    },
    wait: sendAndAwaitDeath,
  },

  'a message kills its process, which also works on another queue': {
    harm: 'kills',
    maxMs: FIVE_CRASHES_MS,
    work({ way, backend, queue, handle, signal }) {
      const videos = new Queue<number>('videos', { backend, ...quiet })
      return Promise.all([WAYS[way](queue, handle, { signal }), consume(videos.source(), handle)])
    },
    async wait(producer) {
      const { backend, sendGood } = producer
      await sendGood(new Queue<number>('videos', { backend, ...quiet }))
      await sendAndAwaitDeath(producer)
    },
  },

  // Each call keeps the message for a day, because it may only be slow. A loop has no lane that Millrace could free.
  'a message always hangs': {
    harm: 'hangs',
    ways: ['runWorker', 'run', 'work', 'subscription'],
    maxMs: 5 * DAY + HOUR,
    async wait({ queue, sendGood }) {
      await queue.enqueue(BAD)
      for (const half of upTo(2 * 24 * 5)) setTimeout(sendGood, (half * HOUR) / 2)
      await untilDead(queue, 10 * MINUTE)
    },
  },
}

/** The end of an `await using` block, while a worker of that block runs. */
import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'

function slowToClose() {
  const backend = memoryBackend()
  const open = backend.open.bind(backend)
  // The garbage collector closes each driver once more, after the test.
  const close = vi.fn(() => pass(10))
  onTestFinished(() => void close.mockResolvedValue())
  backend.open = (...args) => Object.assign(open(...args), { close })
  return backend
}

const KINDS = {
  queue: [Queue, (queue) => queue.work(String)],
  topic: [Topic, async (topic) => (await topic.group('mail')).work(String)],
  workflow: [Workflow, (workflow) => workflow.work(String)],
  schedules: [Schedules, (schedules) => schedules.runWorker({ handleSignals: false })],
}
const NAMES = Object.keys(KINDS)

it.each(NAMES.flatMap((kind) => NAMES.map((next) => [kind, next])))(
  "the block's error comes before the ClosedError of the worker of its %s, although a %s closes next",
  (kind, next) =>
    onFakeClock(async () => {
      const [[Class, work], backend] = [KINDS[kind], slowToClose()]
      const errors: string[] = []
      let working: Promise<unknown>
      async function block() {
        await using _next = new KINDS[next][0]('next', { backend })
        await using own = new Class('own', { backend })
        working = work(own).catch((error) => errors.push(error.name))
        await pass(100)
        throw new RangeError('a bug')
      }

      await block().catch((error) => errors.push(error.name))
      await working
      expect(errors).toEqual(['RangeError', 'ClosedError'])
    }),
)

it.each(['close', Symbol.asyncDispose])('a handler that ends a worker of its own by %s finishes in time', (end) =>
  onFakeClock(async () => {
    const [backend, elapsed] = [memoryBackend(), stopwatch()]
    {
      await using jobs = new Queue('jobs', { backend })
      await jobs.enqueue('a')
      async function handler() {
        const helper = new Queue('helper', { backend })
        const helping = helper.work(String).catch(String)
        await pass(300)
        await helper[end]()
        await helping
      }
      jobs.work(handler).catch(String)
      await pass(100)
    }
    expect(elapsed()).toBeLessThan(400)
  }),
)

import { AsyncLocalStorage } from 'node:async_hooks'
import { type Backend, consume, type Middleware, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { afterAll, aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { gate } from '../../support/wait.ts'

const storage = new AsyncLocalStorage<string>()
afterAll(() => storage.disable())

/** A store that notes each call of a verb, with the context of the call. */
function watchedStore() {
  const backend = memoryBackend()
  const calls = new Set<string>()
  const open = backend.open.bind(backend)
  backend.open = (...args): ReturnType<Backend['open']> =>
    new Proxy(open(...args), {
      get(driver, verb: string) {
        const member = Reflect.get(driver, verb)
        if (typeof member !== 'function') return member
        return (...given: unknown[]) => {
          calls.add(`${verb} in ${storage.getStore() ?? 'none'}`)
          return member.apply(driver, given)
        }
      },
    })
  return { backend, calls, inContext: () => [...calls].filter((call) => !call.endsWith('none')) }
}

describe('the store', () => {
  aroundEach(onFakeClock)

  it('gets the calls of the program in their context, and those of a worker in none', async () => {
    const { backend, calls, inContext } = watchedStore()
    const [queue, end] = [new Queue('orders', { backend, leaseMs: 300 }), gate()]
    await storage.run('request', () => queue.enqueue(1, { delayMs: 100 }).then(() => queue.stats()))
    const working = storage.run('start', () => consume(queue.source({ until: 'idle' }), () => end.promise))
    await pass(500)
    end.open()
    await working
    expect(inContext()).toEqual(['enqueue in request', 'stats in request'])
    for (const verb of ['arrivals', 'claim', 'renew', 'settle', 'stats']) expect(calls).toContain(`${verb} in none`)
    await backend.close()
  })

  it('gets the reads for outcomes in no context, because callers share their poll', async () => {
    const { backend, calls, inContext } = watchedStore()
    const queue = new Queue('orders', { backend })
    const { id } = await queue.enqueue(1)
    await storage.run('request', () => queue.outcome(id, { timeoutMs: 20_000 }))
    expect([calls.has('outcome in none'), inContext()]).toEqual([true, []])
    await backend.close()
  })

  it('gets the calls for slots and their runs in no context, and the middleware of a slot has none', async () => {
    const { backend, inContext } = watchedStore()
    const seen: unknown[] = []
    const enqueue: Middleware['enqueue'] = (_, next) => {
      seen.push(storage.getStore())
      return next()
    }
    const schedules = new Schedules('shop', { backend, middleware: [{ enqueue }] })
    const report = new Workflow('report', { backend })
    await schedules.set('report', report, 1, { everyMs: 100, overlap: 'skip' })
    const start = () => Promise.allSettled([schedules.work(), report.work((run) => run.sleep('nap', 1))])
    const working = storage.run('start', start)
    await pass(350)
    expect([seen.slice(0, 2), inContext()]).toEqual([[undefined, undefined], []])
    await backend.close()
    await working
  })
})

it('the function of a workflow and its closures have no context of the starter', async () => {
  const backend = memoryBackend()
  const flow = new Workflow('report', { backend })
  const context = () => storage.getStore() ?? 'none'
  storage.run('start', () => flow.work(async (run) => [context(), await run.do('a', context)])).catch(() => {})
  expect(await flow.outcome((await flow.start(null)).id)).toMatchObject({ result: ['none', 'none'] })
  await backend.close()
})

it('background work has no context even if a request has loaded the package', async () => {
  const path = '../../../src/contract/runtime/background.ts?again'
  const { inBackground } = await storage.run('request', () => import(path))
  expect(inBackground(() => storage.getStore())).toBeUndefined()
})

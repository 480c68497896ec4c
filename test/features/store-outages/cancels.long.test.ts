/** Cuts the wire to a real server, cancels, and mends the wire. Nothing that was unsent at the cancel takes effect. */
import { type Delivery, handle, type Queue } from 'millrace'
import { mergeMap } from 'rxjs'
import { expect, vi } from 'vitest'
import { gate, until } from '../../support/wait.ts'
import { readyPayloads, type Scenario, testOnEachStore } from './wire.ts'

type Work = () => Promise<void>
/** Calls `work` for each message, with room for a second one. Settles when the consumer has stopped. */
type Consume = (queue: Queue<string>, signal: AbortSignal, work: Work) => Promise<unknown>

/** Each store's request for a claim has this name in it. */
const consumer = 'the-tested-consumer'
const ABORTED = { name: 'AbortError' }
const UNAVAILABLE = { name: 'BackendUnavailableError' }

const CONSUMERS: Record<string, Consume> = {
  async take(queue, signal, work) {
    for (;;) await queue.take({ signal }).then(() => void work())
  },
  async receive(queue, signal, work) {
    const finish = (delivery: Delivery<string>) => work().then(() => delivery.ack())
    for (;;) finish(await queue.receive({ signal })).catch(() => {})
  },
  async 'a loop'(queue, signal, work) {
    for await (const delivery of queue.source({ signal, credit: 2, graceMs: 0 }))
      await work().then(() => delivery.ack())
  },
  async 'a subscriber'(queue, signal, work) {
    const source = queue.source({ credit: 2, graceMs: 0 })
    const subscription = source.pipe(mergeMap(handle(work))).subscribe()
    await aborted(signal)
    subscription.unsubscribe()
    await source.stop()
  },
  runWorker: (queue, signal, work) => queue.runWorker(work, { signal, concurrency: 2, drainMs: 0, graceMs: 0 }),
}

const ADMINS: Record<string, (queue: Queue<string>) => Promise<unknown>> = {
  pause: (queue) => queue.pause(),
  purge: (queue) => queue.purge(),
  cancel: (queue) => queue.cancel('a'),
  setKeyLimits: (queue) => queue.setKeyLimits('acme', { concurrency: 5 }),
}

const aborted = (signal: AbortSignal) => new Promise((resolve) => signal.addEventListener('abort', resolve))
const fill = (queue: Queue<string>, ...ids: string[]) => queue.enqueueAll(ids.map((id) => ({ id, payload: id })))

/** Checks that these messages are ready, in this order, and were never delivered. */
async function expectUntouched(direct: Queue<string>, ...ids: string[]): Promise<void> {
  const received: Delivery<string>[] = []
  for (let next = await direct.tryReceive(); next; next = await direct.tryReceive()) received.push(next)
  const untouched = ids.map((id) => [id, 1])
  expect(received.filter(({ id }) => id !== 'first').map(({ id, deliveryCount }) => [id, deliveryCount])).toEqual(
    untouched,
  )
}

const scenarios = new Map<string, Scenario>()

for (const [name, consume] of Object.entries(CONSUMERS)) {
  for (const state of ['idle', 'busy'])
    scenarios.set(`${name} that is ${state} claims nothing after its cancel`, async (open) => {
      const { queue, direct, cut, noticeOutage, mend } = await open()
      const [stop, started] = [new AbortController(), gate()]
      const work = vi.fn(async () => {
        started.open()
        if (state === 'busy') await aborted(stop.signal)
      })
      await fill(queue, 'first')
      const ended = Promise.allSettled([consume(queue, stop.signal, work)])
      await started.promise
      if (state === 'idle') await until('the ack', async () => (await queue.stats()).ackedTotal === 1)
      await cut()
      await noticeOutage()
      await fill(direct, 'a', 'b')
      stop.abort()
      await ended
      await mend()
      const { ready, claimed, ackedTotal } = await direct.stats()
      expect([work.mock.calls.length, ready + claimed + ackedTotal]).toEqual([1, 3])
      await expectUntouched(direct, 'a', 'b')
    })

  for (const when of ['during', 'after'])
    scenarios.set(`${name} does not repeat a lost claim ${when} its stop`, async (open) => {
      const { queue, direct, holdAt, cut, noticeOutage, mend } = await open({ consumer })
      const [stop, work] = [new AbortController(), vi.fn(async () => {})]
      await fill(queue, 'a', 'b')
      const claiming = holdAt(consumer, 'requests')
      const ended = Promise.allSettled([consume(queue, stop.signal, work)])
      await claiming
      await cut()
      await noticeOutage()
      stop.abort()
      if (when === 'after') await ended
      await Promise.all([mend(), ended])
      expect(work).not.toHaveBeenCalled()
      await expectUntouched(direct, 'a', 'b')
    })
}

scenarios.set('a cancelled take returns the message of a claim whose answer was lost', async (open) => {
  const { queue, direct, holdAt, cut, mend } = await open({ consumer })
  const stop = new AbortController()
  await fill(queue, 'a')
  const claiming = holdAt(consumer, 'replies')
  const taking = queue.take({ signal: stop.signal }).catch((error) => error)
  await claiming
  await until('the claim is stored', async () => (await direct.stats()).claimed === 1)
  await cut()
  stop.abort()
  await mend()
  expect(await taking).toMatchObject(ABORTED)
  expect(await readyPayloads(direct)).toEqual(['a'])
})

for (const end of ['abort', 'time out'])
  scenarios.set(`twenty enqueues that ${end} are not stored`, async (open) => {
    const { queue, direct, cut, noticeOutage, mend } = await open()
    const stop = new AbortController()
    await queue.enqueue('before')
    await cut()
    const ended = Promise.allSettled(Array.from({ length: 20 }, () => queue.enqueue('late', { signal: stop.signal })))
    await noticeOutage()
    if (end === 'abort') stop.abort()
    expect(await ended).toMatchObject(new Array(20).fill({ reason: end === 'abort' ? ABORTED : UNAVAILABLE }))
    await mend()
    expect(await readyPayloads(direct)).toEqual(['before'])
  })

scenarios.set('calls that abort while the client connects are not sent, and the others are', async (open) => {
  const { queue, direct, network, cut, noticeOutage, mend } = await open()
  const stop = new AbortController()
  await fill(queue, 'a')
  await cut()
  await noticeOutage()
  network.hold()
  await network.accept()
  const { signal } = stop
  const calls = [fill(queue, 'b'), queue.enqueue('late', { signal }), fill(queue, 'c'), queue.take({ signal })]
  const ended = Promise.allSettled(calls)
  await until('the client connects', () => network.connections > 0)
  stop.abort()
  await mend()
  expect((await ended).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled', 'rejected'])
  await expectUntouched(direct, 'a', 'b', 'c')
})

for (const [name, call] of Object.entries(ADMINS))
  scenarios.set(`a ${name} that has timed out changes nothing`, async (open) => {
    const { queue, direct, cut, mend } = await open({ perKey: { concurrency: 1 } })
    await fill(queue, 'a')
    await cut()
    await expect(call(queue)).rejects.toMatchObject(UNAVAILABLE)
    await mend()
    expect(await direct.keyLimits('acme')).toBeUndefined()
    await expectUntouched(direct, 'a')
  })

testOnEachStore(scenarios)

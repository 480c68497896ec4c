import { batch, drain, flatMapPayload, mapPayload, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../../support/pipelines.ts'
import { HANGS, runFor, tenants } from '../../../support/shares/kit.ts'

describe('with perKey', () => {
  it('a message that waits for its key goes to another worker after a second', () =>
    marbles(async (helpers) => {
      const { queue, call, calls, send } = await tenants(helpers, { anna: 60_000 })
      await send('anna', 4)
      const work = () => runFor(3_000, pipe(queue.source(), mergeMap(call, 4)))
      await Promise.all([work(), wait(10).then(work)])
      expect(calls.map(({ at }) => at)).toEqual([0, 0, 1_000, 1_000])
    }))

  it('50 keys that hang add at most one claim each to the lanes', () =>
    marbles(async (helpers) => {
      const keys = upTo(50).map(String)
      const { queue, seen, call, send } = await tenants(helpers, Object.fromEntries(keys.map((key) => [key, HANGS])))
      for (const key of keys) await send(key, 10)
      await runFor(60_000, pipe(queue.source(), mergeMap(call, { concurrency: 8, timeoutMs: 2_000 })))
      expect(seen.mostClaims).toBeGreaterThan(8)
      expect(seen.mostClaims).toBeLessThanOrEqual(58)
    }))

  it('a message that has passed a stage waits, so that the stage does not run again', () =>
    marbles(async (helpers) => {
      const { queue, seen, call, send } = await tenants(helpers, { anna: 3_000 })
      const paid: number[] = []
      await send('anna', 20)
      const pay = mapPayload((payload: number) => paid.push(payload), { concurrency: 4 })
      await drain(pipe(queue.source(), pay, mergeMap(call, 4)), { isolateKeys: true })
      expect([paid, seen.acks.length]).toEqual([upTo(20), 20])
    }))

  it('the split of a key that hangs reads no further', () =>
    marbles(async (helpers) => {
      const { queue, call, send } = await tenants(helpers, { anna: HANGS })
      let rows = 0
      const endless = flatMapPayload(function* () {
        for (;;) yield rows++
      })
      await send('anna', 1)
      await runFor(5_000, pipe(queue.source(), endless, mergeMap(call, 4)))
      expect(rows).toBeLessThan(10)
    }))

  it('no stage works ahead for a key whose calls keep timing out', () =>
    marbles(async (helpers) => {
      const { queue, call, calls, send } = await tenants(helpers, { anna: HANGS })
      const ahead: number[] = []
      await send('anna', 100)
      const pay = mapPayload(() => ahead.push(ahead.length - calls.length) && wait(10), { concurrency: 8 })
      await runFor(30_000, pipe(queue.source(), pay, mergeMap(call, 4, { timeoutMs: 500 })))
      expect(Math.min(...ahead.slice(-20))).toBe(0)
    }))

  it('a wide, slow stage keeps a narrow step of a lone key busy', () =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers)
      await send('anna', 300)
      await runFor(
        8_000,
        pipe(
          queue.source(),
          mapPayload(() => wait(800), { concurrency: 40 }),
          mergeMap(call, 4),
        ),
      )
      expect(callsOf('anna', 3_000).length).toBeGreaterThanOrEqual(145)
    }))

  it.each([
    ['a stage', () => mapPayload(() => wait(60), {})],
    ['a mapPayload without options', () => mapPayload(() => wait(60))],
  ])('drain lets a batch fill while %s leaves the backlog of a key in the store', (_, stepOf) =>
    marbles(async (helpers) => {
      const { queue, send } = await tenants(helpers)
      const sizes: number[] = []
      await send('anna', 45)
      const save = mergeMap(({ length }) => sizes.push(length), 1)
      await drain(pipe(queue.source(), stepOf(), batch({ size: 10, withinMs: 20_000 }), save), { isolateKeys: true })
      expect(sizes.slice(0, 3)).toEqual([10, 10, 10])
      expect(rx.asyncScheduler.now()).toBeLessThan(3_000)
    }),
  )

  it('a batch goes on filling while its key has no lane', () =>
    marbles(async (helpers) => {
      const { queue, send } = await tenants(helpers)
      const sizes: number[] = []
      await send('anna', 1)
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(25)),
        mapPayload(() => wait(20), { concurrency: 1 }),
        batch({ size: 100, withinMs: 30 }),
        mergeMap((rows) => sizes.push(rows.length) && wait(1_000), 4),
      )
      await runFor(3_000, flow)
      expect(sizes).toEqual([2, 2, 21])
    }))

  it('the batches of a lone key stay full, although its split pauses', () =>
    marbles(async (helpers) => {
      const { queue, send } = await tenants(helpers)
      const sizes: number[] = []
      await send('anna', 1)
      const save = mergeMap((rows: unknown[]) => wait(1_000 + 70 * sizes.push(rows.length)), 4)
      await runFor(
        5_000,
        pipe(
          queue.source(),
          flatMapPayload(() => upTo(1_000)),
          batch({ size: 20, withinMs: 30 }),
          save,
        ),
      )
      expect(new Set(sizes)).toEqual(new Set([20]))
    }))

  it('a concurrency of 0 releases the messages that wait for their key, and the work goes on afterwards', () =>
    marbles(async (helpers) => {
      const { queue, seen, call, send } = await tenants(helpers)
      const lanes = new rx.BehaviorSubject(4)
      await send('anna', 10)
      const running = runFor(2_000, pipe(queue.source(), mergeMap(call, lanes)))
      await wait(10)
      lanes.next(0)
      await wait(10)
      expect(await queue.stats()).toMatchObject({ claimed: 2 })
      await wait(500)
      lanes.next(4)
      await running
      expect(seen.acks).toHaveLength(10)
    }))
})

describe('without perKey', () => {
  it('a healthy key has no more claims than the step has lanes', () =>
    marbles(async (helpers) => {
      const { queue, seen, call, send } = await tenants(helpers, {}, {})
      await send('anna', 100)
      await runFor(2_500, pipe(queue.source(), mergeMap(call, 4)))
      expect(seen.mostClaims).toBe(4)
    }))

  it('the step reads past a key that hangs', () =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers, { anna: HANGS }, {})
      await send('anna', 50)
      await send('ben', 1)
      await runFor(2_000, pipe(queue.source(), mergeMap(call, 4)))
      expect(callsOf('ben')[0]?.at).toBe(1_000)
    }))

  it('a new worker reads past a long run of such a key, before any call has succeeded', () =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers, { anna: HANGS }, {})
      await send('anna', 900)
      await send('ben', 1)
      await runFor(2_000, pipe(queue.source(), mergeMap(call, 4)))
      expect(callsOf('ben')[0]?.at).toBe(1_000)
    }))

  it('the step reads on when a cancel makes room in a full look-ahead', () =>
    marbles(async (helpers) => {
      const { queue, call, send, callsOf } = await tenants(helpers, { anna: HANGS }, {})
      await queue.enqueueAll(upTo(1_004).map((payload) => ({ payload, id: `${payload}`, key: 'anna' })))
      await send('ben', 1)
      void wait(2_500).then(() => queue.cancel('50'))
      await runFor(20_000, pipe(queue.source(), mergeMap(call, 4)))
      expect(callsOf('ben')[0]?.at).toBe(2_500)
    }))

  it('the worker warns when that key fills the look-ahead', () =>
    marbles(async (helpers) => {
      const { queue, seen, call, send } = await tenants(helpers, { anna: HANGS }, {})
      await send('anna', 1_010)
      await send('ben', 1)
      await runFor(10_000, pipe(queue.source(), mergeMap(call, 4)))
      expect(seen).toMatchObject({ mostClaims: 1_004, warnings: ['MILLRACE_BLOCKED'] })
    }))
})

it('a worker with more full keys than a claim can skip does not claim and release their messages again and again', () =>
  marbles(async (helpers) => {
    const { queue, call, send, callsOf } = await tenants(helpers, Object.fromEntries(upTo(300).map((n) => [n, HANGS])))
    const [source, failed] = [queue.source(), new Set()]
    const failsThenHangs = (each) =>
      each.key === 'anna' || failed.has(each.key) ? call(each) : failed.add(each.key) && each.deadLetter()
    let deliveries = 0
    source.events.subscribe(({ type }) => type === 'delivered' && ++deliveries === 3_000 && void source.stop())
    await send('anna', 1)
    for (const n of upTo(300)) await send(`${n}`, 3)
    void send('anna', 1, 15_000)
    await runFor(16_000, pipe(source, mergeMap(failsThenHangs, 32)))
    expect(deliveries).toBeLessThan(1_500)
    expect(callsOf('anna').map(({ at }) => at)).toEqual([0, 15_000])
  }))

it('a warning names the key that has all lanes of a small step, while another key waits', () =>
  marbles(async (helpers) => {
    const msOf = { anna: 100 }
    const { queue, seen, call, send } = await tenants(helpers, msOf)
    await send('anna', 40)
    void wait(500).then(() => Object.assign(msOf, { anna: HANGS }))
    void send('ben', 1, 1_000)
    const keys: unknown[] = []
    const onReport = ({ bottleneck }) => keys.push(bottleneck.key)
    await runFor(20_000, pipe(queue.source(), mergeMap(call, 3)), { onReport })
    expect([seen.warnings, keys.at(-2)]).toEqual([['MILLRACE_BLOCKED'], 'anna'])
  }))

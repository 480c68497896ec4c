/** Programs as a user of the release 6f59bc4 wrote them. Each passes on that release too. */
import {
  collect,
  DELIVERIES_PER_ATTEMPT,
  type Delivery,
  deadLetter,
  drain,
  type Flow,
  mergeMap,
  type Operator,
  pipe,
  process,
  Queue,
  refused,
  replied,
  retryInPlace,
  retryLater,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { asyncMarbles, marbles } from 'millrace/testing'
import { animationFrames, map, take } from 'rxjs'
import { describe, expect, it, onTestFinished } from 'vitest'

async function queueOf(...ids: string[]): Promise<Queue<string>> {
  const queue = new Queue<string>('orders', { backend: memoryBackend(), maxDeliveries: 3 })
  onTestFinished(async () => void (await queue.close()))
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  return queue
}

function refuse(): never {
  throw new Error('refused')
}

it('process emits how each delivery ended', async () => {
  const orders = await queueOf('good', 'bad')
  const charge = process(({ payload }: Delivery<string>) => (payload === 'good' ? 'paid' : refuse()), 1)

  const ends = await collect(pipe(orders.source({ until: 'empty' }), charge))

  expect(ends).toMatchObject([
    { outcome: 'acked', delivery: { id: 'good' }, value: 'paid' },
    { outcome: 'requeued', delivery: { id: 'bad' }, error: new Error('refused') },
  ])
})

describe('deadLetter without a rule', () => {
  type Policy = Operator<Delivery<string>, Delivery<string>>
  const inPlace = retryInPlace({ times: 2 })
  const later = retryLater(() => 0)

  it.each<[string, Policy[], string[]]>([
    ['gives up at the first failure', [deadLetter()], ['attempt 1']],
    ['does so with empty options too', [deadLetter({})], ['attempt 1']],
    ['lets a retryInPlace behind it run first', [deadLetter(), inPlace], ['attempt 1', 'attempt 1', 'attempt 1']],
    ['leaves every failure to a retryLater behind it', [deadLetter(), later], ['attempt 1', 'attempt 2', 'attempt 3']],
    ['overrides the policies before it', [later, inPlace, deadLetter()], ['attempt 1']],
  ])('%s', async (_title, policies, expected) => {
    const orders = await queueOf('a')
    const runs: string[] = []
    const charge = ({ attempt }: Delivery<string>) => {
      runs.push(`attempt ${attempt}`)
      refuse()
    }
    const source: Flow<Delivery<string>> = orders.source({ until: 'idle' })
    const guarded = policies.reduce((flow, policy) => pipe(flow, policy), source)

    await drain(pipe(guarded, mergeMap(charge, 1)))

    expect(runs).toEqual(expected)
    expect(await orders.outcome('a')).toEqual({ state: 'dead', reason: expect.stringContaining('refused') })
  })

  it('still refuses an unknown option', () => {
    expect(() => deadLetter({ too: 1 } as never)).toThrow('deadLetter.too')
  })
})

describe('the options group and partition', () => {
  it('may be undefined', async () => {
    const [orders, done] = [await queueOf(), await queueOf()]
    const [partition, group] = [undefined, undefined]
    await orders.enqueue('a', { partition })
    await orders.enqueueAll([{ payload: 'b', partition }])

    for await (const delivery of orders.source({ group, partition, until: 'empty' }))
      await delivery.forward(done, delivery.payload, { partition })

    expect([await done.tryTake(), await done.tryTake()]).toEqual(['a', 'b'])
  })

  it('are refused with a value', async () => {
    const orders = await queueOf()
    await expect(orders.enqueue('a', { partition: 'eu' })).rejects.toThrow('partition')
    expect(() => orders.source({ group: 'billing' })).toThrow('group')
  })
})

it('a summary prints its fields in their order', async () => {
  const orders = await queueOf('a')
  const summary = await drain(pipe(orders.source(), mergeMap(String, 1)))
  expect(JSON.stringify(summary)).toBe(
    '{"acked":1,"requeued":0,"deadLettered":0,"lost":0,"released":0,"settledDuringGrace":0,"abandoned":0}',
  )
})

it('replied and refused answer, and a refusal may wait for its reader', async () => {
  const refusal = refused(new Error('down'))
  await new Promise(setImmediate)
  expect(await replied(7)).toBe(7)
  await expect(async () => await refusal).rejects.toThrow('down')
})

it('DELIVERIES_PER_ATTEMPT keeps its value', () => {
  expect(DELIVERIES_PER_ATTEMPT).toBe(3)
})

describe('the test kit', () => {
  it('asyncMarbles plays async handlers', () =>
    asyncMarbles(async ({ testQueue, expectObservable, flush }) => {
      const queue = testQueue('-a-b|')
      const work = async ({ payload }: Delivery<string>) => payload
      expectObservable(pipe(queue.source(), mergeMap(work, 1))).toBe('-a-b|')
      await flush()
      expect(queue.inspect().stats.ackedTotal).toBe(2)
    }))

  it('marbles has the helper animate', () =>
    marbles(({ animate, expectObservable }) => {
      animate('--x--x')
      const painted = animationFrames().pipe(
        map(({ elapsed }) => elapsed),
        take(2),
      )
      expectObservable(painted).toBe('--a--(b|)', { a: 2, b: 5 })
    }))

  it('a test queue can be pipelined', () =>
    marbles(({ testQueue }) => {
      expect(testQueue('', {}, { pipelined: true }).backend.features.pipelined).toBe(true)
      expect(testQueue('').backend.features.pipelined).toBe(false)
    }))
})

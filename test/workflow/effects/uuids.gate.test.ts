/** Through a retry, a `run.uuid()` stays with its step, and never goes to another step. */
import { NonRetryableError, type Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, wait } from '../../support/workflow/world.ts'
import { REFUSED } from './retrying.ts'

const PEOPLE = 'abcd'

/** Serves each person, and then throws the errors of all. */
async function collecting(people: string, serve: (person: string) => Promise<unknown>): Promise<void> {
  const errors: unknown[] = []
  for (const person of people) await serve(person).catch((error) => errors.push(error))
  if (errors.length > 0) throw new AggregateError(errors)
}

interface Bank {
  check(person: string): Promise<unknown>
  /** The callback of a payment. A payment that fails has still reached the provider with its key. */
  pay(person: string, key: string): () => void
  alarm(key: string): () => void
}

type Payroll = (run: Run, bank: Bank) => Promise<unknown>

/** Each entry of `outages` names the calls that fail until the next retry. Each pass gets a new worker, which replays the run. */
async function played(outages: readonly string[][], payroll: Payroll) {
  const keys = new Map<string, Set<string>>()
  let down: readonly string[] = []
  const call = (name: string, key?: string) => {
    if (key) keys.getOrInsertComputed(name, () => new Set()).add(key)
    if (down.includes(name)) throw new NonRetryableError(`${name} is down`)
  }
  let end: unknown
  await inVirtualTime(async (world) => {
    const order = world.flow(undefined, { onWarning() {} })
    const bankOf = (run: Run): Bank => ({
      check: (person) =>
        run.do(`check ${person}`, () => wait(person.charCodeAt(0)).then(() => call(`check ${person}`))),
      pay: (person, key) => () => call(`pay ${person}`, key),
      alarm: (key) => () => call('alarm', key),
    })
    await order.start(null, { id: 'r' })
    for (const [pass, names] of [...outages, []].entries()) {
      down = names
      if (pass > 0) await order.retry('r')
      const stop = world.deploy(order, (run) => payroll(run, bankOf(run)))
      end = await order.outcome('r', { timeoutMs: 600_000 })
      await stop()
    }
  })
  return { end, keys }
}

function expectOneOwnKeyEach(keys: ReadonlyMap<string, ReadonlySet<string>>): void {
  expect([...PEOPLE].map((person) => keys.get(`pay ${person}`)?.size)).toEqual([1, 1, 1, 1])
  const all = [...keys.values()].flatMap((each) => [...each])
  expect(new Set(all).size).toBe(all.length)
}

const eachPerson =
  (serve: (run: Run, bank: Bank, person: string) => Promise<unknown>): Payroll =>
  (run, bank) =>
    collecting(PEOPLE, (person) => serve(run, bank, person))

const drawsAfterCheck = async (run: Run, { check, pay }: Bank, person: string) => {
  await check(person)
  await run.do(`pay ${person}`, pay(person, run.uuid()))
}

const PAYROLLS: Record<string, Payroll> = {
  'after the check': eachPerson(drawsAfterCheck),
  'before the check': eachPerson(async (run, { check, pay }, person) => {
    const key = run.uuid()
    await check(person)
    await run.do(`pay ${person}`, pay(person, key))
  }),
  'after the check, and before a sleep whose name repeats': eachPerson(async (run, { check, pay }, person) => {
    await check(person)
    const key = run.uuid()
    await run.sleep('pause', 10)
    await run.do(`pay ${person}`, pay(person, key))
  }),
  'after a sleep whose name repeats': eachPerson(async (run, { check, pay }, person) => {
    await check(person)
    await run.sleep('pause', 10)
    await run.do(`pay ${person}`, pay(person, run.uuid()))
  }),
  'before a sleep and the check': eachPerson(async (run, { check, pay }, person) => {
    const key = run.uuid()
    await run.sleep('pause', 10)
    await check(person)
    await run.do(`pay ${person}`, pay(person, key))
  }),
  'in rounds whose catch draws one too': eachPerson((run, bank, person) =>
    drawsAfterCheck(run, bank, person).catch(async (error) => {
      await run.do(`alarm ${person}`, bank.alarm(run.uuid()))
      throw error
    }),
  ),
  'for all people before the loop': (run, { check, pay }) => {
    const keys = new Map([...PEOPLE].map((person) => [person, run.uuid()]))
    return collecting(PEOPLE, async (person) => {
      await check(person)
      await run.do(`pay ${person}`, pay(person, keys.get(person) as string))
    })
  },
  'on parallel paths that sleep': async (run, { check, pay }) => {
    const paths = [...PEOPLE].map(async (person) => {
      await check(person)
      const key = run.uuid()
      await run.sleep(`pause ${person}`, 10)
      await run.do(`pay ${person}`, pay(person, key))
    })
    const errors = (await Promise.allSettled(paths)).flatMap((end) => (end.status === 'rejected' ? end.reason : []))
    if (errors.length > 0) throw new AggregateError(errors)
  },
}

const OUTAGES = [
  [['check b']],
  [['check a', 'pay c']],
  [['pay a', 'check b', 'pay d']],
  [['check b', 'check c', 'pay d'], ['check c', 'pay b', 'pay d'], ['pay c']],
]

describe.each(Object.entries(PAYROLLS))('keys that are drawn %s', (_, payroll) => {
  it.each(OUTAGES.map((outages) => [outages]))('stay with their people after the failures %j', async (outages) => {
    const { end, keys } = await played(outages, payroll)
    expect(end).toMatchObject({ state: 'done' })
    expectOneOwnKeyEach(keys)
  })
})

describe('a list of keys for the people who have passed their checks', () => {
  const payroll: Payroll = async (run, { check, pay }) => {
    const [passed, errors] = [[] as string[], [] as unknown[]]
    for (const person of PEOPLE)
      await check(person).then(
        () => passed.push(person),
        (error) => errors.push(error),
      )
    const keys = passed.map(() => run.uuid())
    for (const [at, person] of passed.entries())
      await run.do(`pay ${person}`, pay(person, keys[at])).catch((error) => errors.push(error))
    if (errors.length > 0) throw new AggregateError(errors)
  }

  it('gives no used key to the person whom the retry adds', async () => {
    const { end, keys } = await played([['check b']], payroll)
    expect(end).toMatchObject({ state: 'done' })
    expectOneOwnKeyEach(keys)
  })

  it('fails the run instead of repeating a failed payment with another key', async () => {
    const { end, keys } = await played([['check b', 'pay d']], payroll)
    expect(keys.get('pay d')?.size).toBe(1)
    expect(end).toMatchObject(REFUSED)
  })
})

it('a step with one name in all rounds and afterRetry: "repeat" does not get the key of another round', async () => {
  const payroll = eachPerson(async (run, { check, pay }, person) => {
    await check(person)
    await run.do('pay', pay(person, run.uuid()), { afterRetry: 'repeat' })
  })
  expectOneOwnKeyEach((await played([['check b']], payroll)).keys)
})

it.each([
  ['all rounds', [['check c']]],
  ['only one round', [['check a', 'check c', 'check d']]],
])('a loop keeps the one UUID that it shares, if %s had used it', async (_, outages) => {
  const { end, keys } = await played(outages, (run, { pay, check }) => {
    const shared = run.uuid()
    return collecting(PEOPLE, (person) => check(person).then(() => run.do(`pay ${person}`, pay(person, shared))))
  })
  expect(end).toMatchObject({ state: 'done' })
  expect(new Set([...keys.values()].flatMap((each) => [...each])).size).toBe(1)
})

it('a replay in the middle of a retried pass gives a step the key of its first attempt', () =>
  inVirtualTime(async (world) => {
    const order = world.flow(undefined, { onWarning() {} })
    const keys: string[] = []
    let isDown = true
    const work = (run: Run) =>
      collecting('abc', async (person) => {
        await run.do(`check ${person}`, () => isDown && person === 'b' && Promise.reject(new NonRetryableError('down')))
        await run.sleep('pause', 1)
        const key = run.uuid()
        const pay = ({ attempt }) =>
          person === 'b' && keys.push(key) && attempt === 1 && Promise.reject(new Error('again'))
        await run.do(`pay ${person}`, pay)
      })
    const stop = world.deploy(order, work)
    await order.start(null, { id: 'r' })
    await order.outcome('r')
    isDown = false
    await order.retry('r')
    await wait(500).then(stop)
    world.deploy(order, work)
    expect((await order.outcome('r')).state).toBe('done')
    expect(keys).toEqual([keys[0], keys[0]])
  }))

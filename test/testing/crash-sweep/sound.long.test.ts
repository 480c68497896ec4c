import { randomUUID } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { crashSweep } from 'millrace/testing'
import type { Run } from 'millrace/workflow'
import { describe, expect, it, vi } from 'vitest'
import { DAY, fakes, pay, type Shop } from './shop.ts'

describe('crashSweep passes', () => {
  it('the onboarding example, with fresh fakes in each case', async () => {
    vi.spyOn(console, 'log').mockImplementation(() => {})
    const { onboardWith } = await import('../../../examples/20-onboarding.ts')
    const results = new Map<string, string>()

    const { cases } = await crashSweep({
      fakes,
      workflow: (shop) => onboardWith((_user, text, key) => shop.mail(text, key)),
      input: 'Ada',
      check: ({ name, status, effects }) => results.set(name, `${status.state}: ${effects.join(', ')}`),
    })

    expect(results.size).toBe(cases)
    for (const way of ['stop', 'crash'])
      for (const side of ['before', 'after'])
        for (const place of ['store call 1', 'store call 12', 'step "welcome"', 'effect 1 of step "follow up"'])
          expect(results.get(`${way} ${side} ${place}`)).toBe('done: mail Welcome!, mail Need a hand?')
    expect(results.get('fail before step "follow up"')).toBe('failed: mail Welcome!')
    expect(results.get('cancel during step "first project"')).toBe('cancelled: mail Welcome!')
  })

  it('a message step with a message as its undo', () =>
    crashSweep({
      fakes,
      workflow(shop, { task }) {
        const charge = task<string, string>('charge', ({ payload }) => shop.charge(10, payload), {
          options: { maxDeliveries: 1 },
        })
        const refund = task<string, void>('refund', ({ payload }) => shop.refund(10, payload))
        return (run) => {
          run.undo('refund', refund, run.id)
          return run.step('charge', charge, run.id)
        }
      },
      check: ({ status, effects }) => expect(effects.at(-1)).toBe(status.state === 'done' ? 'charge 10' : 'refund 10'),
    }))

  it.each([
    ['crash after effect 1 of step "order/mail[1]"', 'done', ['mail a', 'mail b']],
    ['fail before step "order/mail[1]"', 'failed', ['mail a']],
  ])('a map in a child run, in the case %s', (only, state, mails) =>
    crashSweep({
      fakes,
      workflow(shop, { task, child }) {
        const mail = task<string, void>('mail', ({ id, payload }) => shop.mail(payload, id))
        const order = child('order', (run, texts: string[]) => run.map('mail', mail, texts).then(() => 'sent'))
        return (run) => run.step('order', order, ['a', 'b'])
      },
      only,
      check: ({ status, effects }) => expect([status.state, effects]).toEqual([state, mails]),
    }),
  )

  it('a payment with an undo, beside a step whose result differs in each attempt', async () => {
    const states = new Set<string>()
    await crashSweep({
      fakes,
      workflow: (shop) => async (run) => [
        await Promise.all([pay(run, shop), run.do('draw', () => randomUUID())]),
        run.now(),
      ],
      check: ({ status }) => states.add(status.state),
    })
    expect(states).toEqual(new Set(['done', 'failed', 'cancelled']))
  })

  it.each<[string, (run: Run, shop: Shop) => Promise<unknown>, string[]]>([
    [
      'refunds the card before it charges the wallet',
      (run, shop) => run.do('refund', () => shop.refund(10, 'k')).then(() => pay(run, shop, 11)),
      ['charge 10', 'refund 10', 'charge 11', 'charge 5'],
    ],
    ['tries again under the same key', (run, shop) => pay(run, shop, 10, 'k'), ['charge 10', 'charge 5']],
    [
      'finds out that the card is charged',
      (run, shop) => run.do('tell', ({ id }) => shop.mail('found', id)),
      ['charge 10', 'mail found', 'charge 5'],
    ],
  ])('a function that %s, after a charge took effect and failed', (_, recover, expected) =>
    crashSweep({
      fakes,
      workflow: (shop) => (run) =>
        pay(run, shop, 10, 'k')
          .catch(() => recover(run, shop))
          .then(() => run.do('tip', ({ id }) => shop.charge(5, id))),
      only: 'fail after effect 1 of step "charge"',
      check: ({ status, effects }) => expect([status.state, effects]).toEqual(['done', expected]),
    }),
  )

  it('one key for several services, and a mail that two steps send once', () =>
    crashSweep({
      fakes,
      workflow: (shop) => async (run) => {
        for (const name of ['reserve 1', 'charge 10'])
          await run.do(name, () => shop.effect(name, { key: run.id, undoneBy: `undo ${name}` }))
        for (const name of ['a', 'b']) await run.do(name, () => shop.mail('hello', run.id))
      },
      only: 'undisturbed',
    }))

  it('a step that finishes the work of an earlier attempt, by a look or by keys', () =>
    crashSweep({
      fakes,
      workflow: (shop) => (run) =>
        run.do('sign up', async () => {
          for (const user of ['a', 'b']) {
            if (!shop.rows.has(user)) await shop.insert(user)
            await shop.mail('hello', user)
          }
        }),
      check: ({ status, effects }) => status.state === 'done' && expect(effects).toHaveLength(4),
    }))

  it('a step that undoes its own effect before it tries again', () =>
    crashSweep({
      fakes,
      workflow: (shop) => (run) =>
        run.do('charge', async ({ attempt }) => {
          await shop.charge(10)
          if (attempt === 1) await shop.refund(10).then(() => Promise.reject(new Error('busy')))
        }),
      only: 'undisturbed',
      check: ({ effects }) => expect(effects).toEqual(['charge 10', 'refund 10', 'charge 10']),
    }))

  it('a run with a codec that gets values from outside after a year', () =>
    crashSweep({
      options: { codec: { name: 'v8', encode: serialize, decode: deserialize } },
      startAt: Date.UTC(2041, 0, 1),
      input: 7n,
      workflow: () => async (run, input: bigint) => [input, await run.waitFor('date'), await run.receive('note')],
      async outside({ send, post, sleep }) {
        await post('note', 'early')
        await sleep(365 * DAY)
        await send('date', new Date())
      },
      check({ name, status }) {
        if (!name.startsWith('cancel'))
          expect(status.end).toEqual({ state: 'done', result: [7n, new Date('2042-01-01'), 'early'] })
      },
    }))

  it('a run that restarts until it is cancelled from outside', () =>
    crashSweep({
      workflow: () => (run) => run.sleep('month', 30 * DAY).then(() => run.restart()),
      outside: ({ sleep, cancel }) => sleep(45 * DAY).then(cancel),
      check: ({ status }) => expect(status.state).toBe('cancelled'),
    }))

  it('a function that waits for a person after a failure', () =>
    crashSweep({
      workflow: () => (run) => run.do('charge', () => {}).catch(() => run.waitFor('new card')),
      only: 'fail before step "charge"',
      check: ({ status }) => expect(status.state).toBe('cancelled'),
    }))

  it('a slow step that a timer of Node only guards', () =>
    crashSweep({
      fakes,
      workflow: (shop) => (run) =>
        run.do('ask', async () => {
          // The timer never fires.
          const guard = setTimeout(() => {}, 60_000)
          await shop.sleep(600_000).finally(() => clearTimeout(guard))
        }),
      only: 'undisturbed',
      check: ({ status }) => expect(status.state).toBe('done'),
    }))
})

describe('the end of a worker', () => {
  it.each([
    ['stop', ['mail a 1', 'mail b 1'], 1],
    ['crash', ['mail a 1', 'mail a 2', 'mail b 2'], 2],
  ])('by a %s between two effects leads to %j', (way, expected, result) =>
    crashSweep({
      fakes,
      workflow: (shop) => (run) =>
        run.do('mail', async ({ attempt }) => {
          await shop.mail(`a ${attempt}`).finally(() => shop.mail(`b ${attempt}`))
          return attempt
        }),
      only: `${way} after effect 1 of step "mail"`,
      check: ({ effects, status }) => expect([effects, status.end]).toEqual([expected, { state: 'done', result }]),
    }),
  )
})

it('a check sees the value that the loser of a race has taken', () =>
  crashSweep({
    workflow: () => async (run) => {
      await Promise.race([run.receive('add'), run.sleep('patience', DAY)])
      await run.sleep('rest', 2 * DAY)
    },
    outside: ({ sleep, post }) => sleep(2 * DAY).then(() => post('add')),
    only: 'undisturbed',
    check: ({ status }) => expect(status.unusedValues).toEqual(['add']),
  }))

it('a worker that has crashed does not keep the process alive', async () => {
  const intervals = vi.spyOn(globalThis, 'setInterval')
  await crashSweep({ workflow: () => (run) => run.do('a', () => {}), only: 'crash before step "a"' })
  expect(intervals).not.toHaveBeenCalled()
})

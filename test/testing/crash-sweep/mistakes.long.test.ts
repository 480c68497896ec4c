import { AssertionError } from 'node:assert'
import { scrypt } from 'node:crypto'
import { type CrashFinding, type CrashSweep, crashSweep } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { DAY, fakes, pay, type Shop } from './shop.ts'

type Sweep = CrashSweep<Shop, unknown, unknown>

/** Expects the first finding of a sweep, and the same finding from its one case. */
async function expectFinding(
  kind: CrashFinding['kind'],
  step: string | undefined,
  text: string,
  sweep: Sweep,
): Promise<void> {
  const error = await crashSweep({ fakes, ...sweep }).catch((thrown) => thrown)
  expect(error).toBeInstanceOf(AssertionError)
  const [{ message, only }] = error.findings
  expect(error.findings[0]).toMatchObject({ kind, step, message: expect.stringContaining(text) })
  expect(error.message).toContain(`only: '${only}'`)
  await expect(crashSweep({ fakes, ...sweep, only })).rejects.toMatchObject({
    message: expect.stringMatching(/^1 of 1 cases/),
    findings: [{ kind, step, message, only }],
  })
}

describe('crashSweep reports another way in a replay', () => {
  it('for a rare branch on Math.random', () =>
    expectFinding('replay', 'audit', "First the function called run.sleep('audit', 1), and in the replay it returned", {
      workflow: () => (run) => Math.random() < 0.001 && run.sleep('audit', 1),
    }))

  it('for a branch on the hour', () =>
    expectFinding('replay', 'night', "run.sleep('day', 1)", {
      workflow: () => (run) => run.sleep(new Date().getUTCHours() < 8 ? 'night' : 'day', 1),
    }))

  it.each(['zonedDateTimeISO', 'plainDateTimeISO', 'plainTimeISO'])('for a branch on Temporal.Now.%s', async (read) => {
    const real = Temporal.Now[read]
    await expectFinding('replay', 'night', "run.sleep('day', 1)", {
      workflow: () => (run) => run.sleep(Temporal.Now[read]('UTC').hour < 8 ? 'night' : 'day', 1),
    })
    expect(Temporal.Now[read]).toBe(real)
  })

  it('for the input of an undo from Date.now', () =>
    expectFinding('replay', 'release', "run.undo('release', seats, { at: 1893456000000 })", {
      workflow(_, { task }) {
        const seats = task('seats', () => {})
        return (run) => run.undo('release', seats, { at: Date.now() })
      },
    }))

  it('for an undo in a branch on a variable that a closure assigns', () =>
    expectFinding('replay', 'refund', "called run.undo('refund', …)", {
      workflow: () => async (run) => {
        let isPaid = false
        await run.do('charge', () => {
          isPaid = true
        })
        if (isPaid) run.undo('refund', () => {})
        await run.sleep('delivery', DAY)
      },
    }))

  it('for the result of a child run', () =>
    expectFinding('replay', 'trial/wait', 'in the replay it returned', {
      workflow(_, { child }) {
        const trial = child('trial', (run) => run.sleep('wait', DAY).then(Date.now))
        return (run) => run.step('trial', trial, null)
      },
    }))
})

describe('crashSweep reports a step that ran twice', () => {
  it('without a key', () =>
    expectFinding('twice', 'charge', '"charge 10" happened twice', {
      workflow: (shop) => (run) => pay(run, { ...shop, charge: (cents) => shop.charge(cents) }),
    }))

  it('with a guard that is written after the effect', () =>
    expectFinding('twice', 'welcome', '"mail Ada" happened twice', {
      workflow: (shop) => (run) =>
        run.do('welcome', async () => {
          if (shop.rows.has('Ada')) return
          await shop.mail('Ada')
          await shop.insert('Ada')
        }),
    }))

  it('with a new key in each attempt of a task', () =>
    expectFinding('twice', 'welcome', '"mail hello" happened twice', {
      workflow(shop, { task }) {
        const mails = task('mails', () => shop.mail('hello', String(Math.random())), { options: { maxDeliveries: 2 } })
        return (run) => run.step('welcome', mails, null)
      },
    }))

  it('with an argument that the replay has lost', () =>
    expectFinding('twice', 'mail', '"mail undefined" after "mail Ada"', {
      workflow: (shop) => async (run) => {
        let user: string
        await run.do('load', () => {
          user = 'Ada'
        })
        await run.do('mail', ({ id }) => shop.mail(user, id))
      },
    }))

  it('as an undo', () =>
    expectFinding('twice', 'refund', '"refund 10" happened twice', {
      workflow: (shop) => (run) => pay(run, { ...shop, refund: (cents) => shop.refund(cents) }),
    }))

  it('with a service that refuses the repeat', () =>
    expectFinding('twice', 'sign up', 'succeeded, ran again, and then failed: Error: Ada exists', {
      workflow: (shop) => (run) => run.do('sign up', () => shop.insert('Ada'), { maxDeliveries: 2 }),
    }))

  it('for an effect outside a step', () =>
    expectFinding('twice', 'trial', '"mail bye" outside a step', {
      workflow: (shop) => (run) => run.sleep('trial', DAY).then(() => shop.mail('bye')),
    }))
})

describe('crashSweep reports a second payment after a payment that took effect and then failed', () => {
  const DOUBLE = 'took effect with "charge 10" and then failed, and "charge 11" took its place'

  it('in another step', () =>
    expectFinding('twice', 'charge', DOUBLE, {
      workflow: (shop) => (run) => pay(run, shop, 10).catch(() => pay(run, shop, 11)),
    }))

  it('in the same step', () =>
    expectFinding('twice', 'charge', DOUBLE, {
      workflow: (shop) => (run) => {
        for (const cents of [10, 11]) run.undo('refund', ({ id }) => shop.refund(cents, id))
        return run.do('charge', ({ id }) => shop.charge(10, id).catch(() => shop.charge(11, `${id} wallet`)))
      },
    }))

  it('to a check, if the fake names no undo', () =>
    expectFinding('check', 'card', 'to have a length of 1', {
      workflow: (shop) => (run) => {
        const charge = (name: string) => run.do(name, ({ id }) => shop.effect(name, { key: id }))
        return charge('card').catch(() => charge('wallet'))
      },
      check: ({ status, effects }) => status.state === 'done' && expect(effects).toHaveLength(1),
    }))
})

describe('crashSweep reports two charges that share a key', () => {
  it.each([10, 20])('in two steps, of 10 and %i cents', (cents) =>
    expectFinding('twice', 'charge#2', `"charge 10" of step "charge" and "charge ${cents}" of step "charge#2" share`, {
      workflow: (shop) => (run) => pay(run, shop, 10, run.id).then(() => pay(run, shop, cents, run.id)),
    }),
  )

  it('in one step', () =>
    expectFinding('twice', 'charge', 'share an idempotency key', {
      workflow: (shop) => (run) => run.do('charge', ({ id }) => shop.charge(10, id).then(() => shop.charge(20, id))),
    }))

  it.each([['charge'], ['confirm']])('unless the effect of step %s has mayShareKey', async (step) => {
    const sweepWith = (mayShareKey: boolean) =>
      crashSweep({
        fakes: ({ effect }) => effect,
        workflow: (effect) => async (run) => {
          run.undo('refund', () => effect('refund', { key: run.id }))
          for (const name of ['charge', 'confirm'])
            await run.do(name, () =>
              effect('charge', { key: run.id, undoneBy: 'refund', mayShareKey: mayShareKey && name === step }),
            )
        },
      })
    await expect(sweepWith(false)).rejects.toThrow('mayShareKey')
    await sweepWith(true)
  })
})

describe('crashSweep reports a result that is no JSON, and blames no undo', () => {
  it('in a step', () =>
    expectFinding('check', 'charge', 'Return a JSON value', {
      workflow: (shop) => (run) =>
        pay(run, { ...shop, charge: (cents, key) => shop.charge(cents, key).then(() => new Date() as never) }),
    }))

  it('in the function, also with a check', () =>
    expectFinding('check', undefined, 'Return a JSON value', {
      workflow: (shop) => (run) => pay(run, shop).then(() => 1n),
      check() {},
    }))
})

describe('crashSweep reports a missed undo', () => {
  it('that is registered after a wait', () =>
    expectFinding('undo', 'charge', 'ended as cancelled, but no "refund 10" followed', {
      workflow: (shop) => async (run) => {
        await run.do('charge', ({ id }) => shop.charge(10, id))
        await run.sleep('delivery', DAY)
        run.undo('refund', ({ id }) => shop.refund(10, id))
      },
    }))

  it('for a step that fails between its two effects', () =>
    expectFinding('undo', 'charge', 'ended as failed', {
      workflow: (shop) => async (run) => {
        await run.do('charge', ({ id }) => shop.charge(10, id).then(() => shop.mail('receipt', id)))
        run.undo('refund', ({ id }) => shop.refund(10, id))
      },
    }))

  it('for a step whose result a crash has lost', () =>
    expectFinding('undo', 'charge', 'Call run.undo before the step', {
      workflow: (shop) => async (run) => {
        await run.do('charge', ({ id }) => shop.charge(10, id), { maxDeliveries: 1 })
        run.undo('refund', ({ id }) => shop.refund(10, id))
      },
    }))

  it('that fails', () =>
    expectFinding('undo', 'refund', 'Undo "refund" failed: TypeError', {
      workflow: (shop) => async (run) => {
        let payment: string | undefined
        run.undo('refund', () => (payment as string).trim(), { maxDeliveries: 1 })
        payment = await run.do('charge', ({ id }) => shop.charge(10, id))
      },
    }))
})

describe('crashSweep reports', () => {
  it('the error of a check, here for half a result', () =>
    expectFinding('check', 'answer', "expected 'half' to be 'whole'", {
      workflow: () => (run) =>
        run.do('answer', ({ signal }) => (signal.aborted ? 'half' : 'whole'), { afterAbort: 'keep' }),
      check: ({ status: { end } }) => end?.state === 'done' && expect(end.result).toBe('whole'),
    }))

  it('the error of outside', async () => {
    const cause = new Error('typo')
    const sweeping = crashSweep({ workflow: () => () => {}, outside: () => Promise.reject(cause) })
    await expect(sweeping).rejects.toMatchObject({ cause, findings: [{ kind: 'check', only: 'undisturbed' }] })
  })

  it('a run that fails undisturbed', () =>
    expectFinding('check', 'parse', 'The undisturbed run failed', {
      workflow: () => (run) => run.do('parse', () => JSON.parse('{')),
    }))

  it('a wait for a value that never comes', () =>
    expectFinding('stuck', 'approval', 'never ends', { workflow: () => (run) => run.waitFor('approval') }))

  it('a function that awaits a promise that is no step', () =>
    expectFinding('stuck', 'first', 'The run is blocked', {
      workflow: () => (run) => run.sleep('first', 1).then(() => new Promise(() => {})),
    }))

  it.each([
    // The sweep must refuse this timer, and the test does not wait for it.
    ['a timer of Node', () => new Promise(() => setTimeout(() => {}, 1))],
    ['real I/O', () => new Promise(() => scrypt('a', 'b', 8, { N: 2 }, () => {}))],
  ])('a step that waits for %s', (text, closure) =>
    expectFinding('stuck', 'call', text, { workflow: () => (run) => run.do('call', closure) }),
  )

  it('a step that never ends', () =>
    expect(crashSweep({ workflow: () => (run) => run.do('call', () => new Promise(() => {})) })).rejects.toThrow(
      'still busy at step "call"',
    ))

  it('state that outlives a case', async () => {
    let cases = 0
    const sweeping = crashSweep({ fakes: () => cases++, workflow: (n) => (run) => run.sleep(`wait ${n}`, 1) })
    await expect(sweeping).rejects.toThrow('has not reached a point')
  })
})

it.each<[string, object]>([
  ['crashSweep.workflow', { workflow: undefined }],
  ['crashSweep.workflow', { workflow: async (run) => run.waitFor('a') }],
  ['crashSweep.fakes', { fakes: {} }],
  ['crashSweep.fakes', { fakes: async () => ({}) }],
  ['crashSweep.frames', { frames: 3 }],
  ['crashSweep.only', { only: 'case 7' }],
  ['crashSweep.only', { only: 'crash before step "renamed"' }],
  ['crashSweep.options.backend', { options: { backend: {} } }],
  ['WorkflowOptions.codec', { options: { codec: 'json' } }],
  ['work.concurrency', { work: { concurrency: 0 } }],
  ['task.handler', { workflow: (_, { task }) => task('mails') }],
  ['effect.undoBy', { workflow: (shop) => (run) => run.do('a', () => shop.effect('a', { undoBy: 'b' })) }],
  ['sleep.ms', { outside: ({ sleep }) => sleep('1 day') }],
])('crashSweep refuses a bad %s, and restores the globals', async (field, options) => {
  const globals = [Date, Math.random]
  const sweeping = crashSweep({ fakes, workflow: () => () => {}, ...options })
  await expect(sweeping).rejects.toMatchObject({ code: 'ERR_MILLRACE_INVALID_OPTION', field })
  expect([Date, Math.random]).toEqual(globals)
})

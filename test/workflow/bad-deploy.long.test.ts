/** A bug in new code undoes no run, wherever it stands. */
import { createHmac } from 'node:crypto'
import { validateHeaderValue } from 'node:http'
import { Queue } from 'millrace'
import { NonRetryableError } from 'millrace/workflow'
import { describe, expect, it, vi } from 'vitest'
import { DAY, inVirtualTime, range, wait } from '../support/workflow/world.ts'

const MINUTE = 60_000
const quiet = { onWarning() {} }

/** Each place returns the part of an order's function that calls `ship`. */
const PLACES = {
  'between steps': (_, ship) => (__, n) => ship(n),
  'in a closure': (_, ship) => (run, n) => run.do('ship', () => ship(n)),
  'in the handler of a message': (shop, ship) => shop.viaTask(ship, 'step'),
  'in the handler of a map': (shop, ship) => shop.viaTask(ship, 'map'),
  'in a child run': (shop, ship) => shop.viaChild((_, n) => ship(n)),
  'in a closure of a child run': (shop, ship) => shop.viaChild((run, n) => run.do('ship', () => ship(n))),
  'in a message of a grandchild': (shop, ship) => shop.viaChild(shop.viaChild(shop.viaTask(ship, 'step'))),
}

function openShop(world) {
  const options = { ...world.quiet, handleSignals: false }
  const refunds: number[] = []
  const serve = (work, more?) => {
    const flow = world.flow(undefined, { ...quiet, checkMs: 60 * MINUTE })
    void flow.runWorker(work, { ...options, ...more })
    return flow
  }
  return {
    refunds,
    viaTask(ship, verb, more?) {
      const task = world.task(undefined, { ...quiet, ...more })
      void task.runWorker(({ payload }) => ship(payload), options)
      return (run, n) => run[verb]('ship', task, verb === 'map' ? [n] : n)
    },
    viaChild(work) {
      const child = serve(work)
      return (run, n) => run.step('child', child, n)
    },
    orders: (shipping, { hasUndo = true, ...more } = {}) =>
      serve(async (run, n) => {
        if (hasUndo) run.undo('refund', () => void refunds.push(n))
        await run.do('charge', () => n)
        await shipping(run, n)
      }, more),
  }
}

const throwing = (error) => () => {
  throw error
}
const errorOf = (call) => {
  try {
    call()
  } catch (error) {
    return error
  }
}
const stateAfter = async (flow, id, timeoutMs) => (await flow.outcome(id, { timeoutMs })).state

describe.each(Object.entries(PLACES))('%s', (_, place) => {
  it('a TypeError that is live for ten minutes refunds no order', () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      let carrier: { ship(): void } | undefined
      const orders = shop.orders(place(shop, () => carrier.ship()))
      for (const n of range(3)) await orders.start(n, { id: `${n}` })
      await wait(10 * MINUTE)
      carrier = { ship() {} }
      for (const n of range(3)) expect(await stateAfter(orders, `${n}`, 5 * MINUTE)).toBe('done')
      expect(shop.refunds).toEqual([])
    }))

  it.each([
    ['a plain error', new Error('out of stock'), true],
    ['a NonRetryableError that a TypeError has caused', new NonRetryableError('no', { cause: new TypeError() }), true],
    ['a TypeError without an undo', new TypeError('bug'), false],
  ])('%s fails the run within a minute', (_, error, hasUndo) =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const orders = shop.orders(place(shop, throwing(error)), { hasUndo })
      await orders.start(7, { id: 'r' })
      expect([await stateAfter(orders, 'r', MINUTE), shop.refunds]).toEqual(['failed', hasUndo ? [7] : []])
    }),
  )

  it.each([
    ["Node's TypeError for a missing argument", errorOf(() => createHmac('sha256', process.env.NO_SUCH_SECRET))],
    ["Node's TypeError for a missing base URL", errorOf(() => new URL('/ship', process.env.NO_SUCH_URL))],
    [
      "Node's TypeError for a header without a value",
      errorOf(() => validateHeaderValue('key', process.env.NO_SUCH_KEY)),
    ],
    ['an InvalidOptionError', errorOf(() => new Queue('', {}))],
  ])('%s waits for a fix', (_, error) =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      await shop.orders(place(shop, throwing(error))).start(7)
      await wait(2 * MINUTE)
      expect(shop.refunds).toEqual([])
    }),
  )

  it('a cancel undoes a run that waits for the fix', () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const orders = shop.orders(place(shop, throwing(new ReferenceError('bug'))))
      await orders.start(7, { id: 'r' })
      await wait(MINUTE)
      await orders.cancel('r')
      expect([await stateAfter(orders, 'r', MINUTE), shop.refunds]).toEqual(['cancelled', [7]])
    }))
})

describe.each(['in a closure', 'in the handler of a message'])('%s', (name) => {
  it('a TypeError of some orders waits for its fix, while the others succeed', () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      let abroad: { ship(): void } | undefined
      const orders = shop.orders(PLACES[name](shop, (n) => n % 10 === 0 && abroad.ship()))
      for (const n of range(60)) await orders.start(n, { id: `${n}` }).then(() => wait(3_000))
      for (const n of range(60)) if (n % 10 > 0) expect(await stateAfter(orders, `${n}`, 0)).toBe('done')
      abroad = { ship() {} }
      for (const n of range(6)) expect(await stateAfter(orders, `${10 * n}`, 5 * MINUTE)).toBe('done')
      expect(shop.refunds).toEqual([])
    }))

  it("fetch's TypeError for one order is still undone within minutes, while the others succeed", () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const orders = shop.orders(PLACES[name](shop, (n) => n === 0 && throwing(new TypeError('fetch failed'))()))
      for (const n of range(30)) await orders.start(n, { id: `${n}` }).then(() => wait(10_000))
      expect(shop.refunds).toEqual([0])
    }))

  it('a step that waits for a fix is called ever more rarely', () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const ship = vi.fn(throwing(new TypeError('bug')))
      await shop.orders(PLACES[name](shop, ship)).start(7)
      await wait(120 * MINUTE)
      ship.mockClear()
      await wait(120 * MINUTE)
      expect(ship.mock.calls.length).toBeLessThanOrEqual(6)
    }))

  it('a TypeError that is never fixed is undone after a day', () =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const orders = shop.orders(PLACES[name](shop, throwing(new TypeError('bug'))))
      await orders.start(7, { id: 'r' })
      expect([await stateAfter(orders, 'r', DAY + 10 * MINUTE), shop.refunds]).toEqual(['failed', [7]])
    }))
})

it.each(['a task', 'a closure'])('%s with maxDeliveries: 1 runs once, also at a bug', (kind) =>
  inVirtualTime(async (world) => {
    const shop = openShop(world)
    const [ship, once] = [vi.fn(throwing(new TypeError('bug'))), { maxDeliveries: 1 }]
    const orders = shop.orders(
      kind === 'a task' ? shop.viaTask(ship, 'step', once) : (run) => run.do('ship', ship, once),
    )
    await orders.start(7, { id: 'r' })
    expect(await stateAfter(orders, 'r', MINUTE)).toBe('failed')
    expect(ship).toHaveBeenCalledOnce()
  }),
)

it.each(['in a closure', 'in the handler of a message'])(
  'a bad URL %s fails its run while other runs succeed',
  (place) =>
    inVirtualTime(async (world) => {
      const shop = openShop(world)
      const orders = shop.orders(
        PLACES[place](shop, (n) => new URL(n === 0 ? 'no address' : 'https://shop.example').host),
      )
      for (const n of range(60)) await orders.start(n, { id: `${n}` }).then(() => wait(5_000))
      expect([await stateAfter(orders, '0', MINUTE), shop.refunds]).toEqual(['failed', [0]])
    }),
)

it.each([
  ['between steps', () => ({})],
  ['in a closure', (n) => ({ key: `key ${n}` })],
])('a bad URL %s waits for a fix if no other run can be compared', (place, optionsOf) =>
  inVirtualTime(async (world) => {
    const shop = openShop(world)
    const orders = shop.orders(
      PLACES[place](shop, (n) => new URL(n === 0 ? 'no address' : 'https://shop.example').host),
    )
    for (const n of range(60)) await orders.start(n, { id: `${n}`, ...optionsOf(n) }).then(() => wait(5_000))
    expect([await stateAfter(orders, '0', MINUTE), await stateAfter(orders, '59', 0)]).toEqual(['pending', 'done'])
    expect(shop.refunds).toEqual([])
  }),
)

it('runs that throw a NonRetryableError for a bad URL do not keep the places of maxRunning', () =>
  inVirtualTime(async (world) => {
    const orders = world.flow(undefined, { ...quiet, limits: { maxRunning: 2 } })
    const order = async (run, url) => {
      run.undo('refund', () => {})
      await run.do('notify', () => URL.parse(url)?.host ?? Promise.reject(new NonRetryableError('no URL')))
    }
    void orders.runWorker(order, { ...world.quiet, handleSignals: false })
    for (const url of ['no address', 'none either', 'https://shop.example']) await orders.start(url, { id: url })
    expect(await stateAfter(orders, 'https://shop.example', MINUTE)).toBe('done')
  }))

it('a given blockWhen decides alone', () =>
  inVirtualTime(async (world) => {
    const shop = openShop(world)
    const orders = shop.orders(throwing(new TypeError('no such address')), { blockWhen: () => false })
    await orders.start(7, { id: 'r' })
    expect([await stateAfter(orders, 'r', MINUTE), shop.refunds]).toEqual(['failed', [7]])
  }))

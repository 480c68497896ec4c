/** When a waiting room asks the store, and which claims it releases. */
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { clockOf } from '../../../src/contract/runtime/clock.ts'
import { WaitingRoom } from '../../../src/engine/lanes/waiting-room.ts'
import { numbers, wait } from '../../support/pipelines.ts'

async function roomOf(helpers, owner, options = {}) {
  const { queue } = await numbers(helpers, 3, options)
  const [answeredAt, released] = [[], []]
  const room = new WaitingRoom(clockOf(helpers.scheduler), {
    waitsFor: 'lane',
    onRechecked: () => answeredAt.push(helpers.scheduler.now()),
    onReleased: (each) => room.remove(each) && released.push(each.value),
    ...owner,
  })
  const add = async (name: string) => room.add(name, [(await queue.receive()).held])
  return { queue, room, add, answeredAt, released }
}

it.each([
  ['limit', [1_000, 2_000, 4_500]],
  ['lane', []],
  ['batch', []],
])('while messages wait for a %s, the room asks the store by itself at %j', (waitsFor, expected) =>
  marbles(async (helpers) => {
    const { room, add, answeredAt } = await roomOf(helpers, { waitsFor })
    for (const each of [await add('a'), await add('b')]) await wait(1_250).then(() => room.remove(each))
    await wait(1_000)
    const last = await add('c')
    await wait(1_250)
    expect([room.remove(last), room.remove(last), room.size, answeredAt]).toEqual([true, false, 0, expected])
  }),
)

it('no message starts from a wait of 1 s until the store has answered, and that answer lasts for 1 s', () =>
  marbles(async (helpers) => {
    const { room, add, answeredAt } = await roomOf(helpers, {}, { latencies: { findPauses: { reply: 1_500 } } })
    await add('a')
    const mayStart = [999, 1_000, 2_400, 3_499, 3_500].map((frame) => wait(frame).then(() => room.mayStart()))
    await wait(6_000)
    expect(await Promise.all(mayStart)).toEqual([true, false, false, true, false])
    expect(answeredAt).toEqual([2_500, 5_000])
  }))

it.each(['release', 'stage'])('a claim needs no answer of the store after its %s', (change) =>
  marbles(async (helpers) => {
    const { room, add } = await roomOf(helpers, {})
    const { claims } = await add('a')
    claims[0][change]()
    await wait(1_000)
    expect(room.mayStart()).toBe(true)
  }),
)

it('the room stops waiting for a silent store when its last claim is over', () =>
  marbles(async (helpers) => {
    const { add, answeredAt } = await roomOf(helpers, { waitsFor: 'limit' }, { latencies: { findPauses: '-' } })
    for (const { claims } of [await add('a'), await add('b')]) await wait(1_100).then(() => claims[0].release())
    await wait(1)
    expect(answeredAt).toEqual([2_200])
  }))

it('a new limit of the queue releases the waiting messages once, the newest first', () =>
  marbles(async (helpers) => {
    const { queue, room, add, released } = await roomOf(helpers, { waitsFor: 'limit' })
    await add('a')
    await queue.configure({ limits: { maxClaimed: 9 } })
    await add('b')
    await wait(1_500)
    const later = await add('c')
    await wait(1_500)
    room.remove(later)
    expect(released).toEqual(['b', 'a'])
  }))

it('a release skips the claims that the owner keeps', () =>
  marbles(async (helpers) => {
    const { room, add } = await roomOf(helpers, { mayRelease: ({ value }) => value !== 'b' })
    const waits = [await add('a'), await add('b'), await add('c')]
    room.release()
    expect(waits.map(({ claims }) => claims[0].isHeld)).toEqual([false, true, false])
  }))

it.each([
  ['lane', true],
  ['limit', true],
  ['batch', false],
])('a wait for a %s is bounded by maxLeaseMs, which then begins anew: %s', (waitsFor, isBounded) =>
  marbles(async (helpers) => {
    const { room, add } = await roomOf(helpers, { waitsFor })
    const waiting = await add('a')
    const { lease } = waiting.claims[0]
    const { capsAt } = lease
    expect(lease.hasWaitedOut(capsAt)).toBe(isBounded)
    await wait(500)
    room.remove(waiting)
    expect([lease.capsAt - capsAt, lease.hasWaitedOut(lease.capsAt)]).toEqual([isBounded ? 500 : 0, false])
  }),
)

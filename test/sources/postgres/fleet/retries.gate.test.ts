/** Which process of a fleet claims a retry. */
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { until } from '../../../support/wait.ts'
import { idleMember, type Member, nextWaits } from './member.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const DELAY_MS = 600_000

/** Makes a line of processes, on the schema of a release if one is given. The last process holds a message, and waits for more. */
async function fleetOf(size: number, release?: string) {
  const rig = new Rig(onTestFinished)
  const url = release ? await withOldSchema(rig, server, release) : server.url
  const members: Member[] = []
  while (members.length < size) members.push(await idleMember(rig.backend(url)))
  const producer = rig.client(url)

  await producer.enqueue('a')
  await nextWaits(members)
  const broken = members.shift()
  const [{ id, token }] = await broken.claim(2, { leaseMs: 10 * DELAY_MS })
  members.push(broken)

  const fail = (delayMs = DELAY_MS) =>
    broken.driver.settle([{ kind: 'requeue', id, token, delayMs, countAttempt: true }], broken.token())
  return { rig, members, broken, producer, fail }
}

/** Resolves to the time for which each member would wait after its next hint, beyond the shortest such time. */
async function nextLags(members: readonly Member[]): Promise<number[]> {
  const waits = await nextWaits(members)
  return waits.map((ms) => ms - Math.min(...waits))
}

async function dueMsOf(member: Member): Promise<number> {
  const request = { token: member.token(), max: 1, leaseMs: 50, take: false, consumer: 'c' }
  return (await member.driver.claim(request)).nextDueMs
}

it('a retry goes to the process that has waited longest, and its own process is 20 ms later', async () => {
  const { members, fail } = await fleetOf(4)
  await fail()
  expect(await nextLags(members)).toEqual([0, 2_000, 2_000, 20])
})

it('later claims give the exact time of the retry only to that process', async () => {
  const { members, fail } = await fleetOf(3)
  const [longest, other, broken] = members
  await fail()

  const [ofOther, ofBroken, ofLongest] = [await dueMsOf(other), await dueMsOf(broken), await dueMsOf(longest)]
  expect(ofOther - ofLongest).toBeGreaterThanOrEqual(2_000)
  expect(ofBroken - ofLongest).toBeGreaterThanOrEqual(20)
  expect(ofBroken).toBeLessThanOrEqual(DELAY_MS + 21)
})

it('a retry costs one notification', async () => {
  const { rig, fail } = await fleetOf(3)
  const listener = await rig.session(server.url)
  const notices: string[] = []
  await listener.on('notification', ({ payload }) => notices.push(payload)).query(`LISTEN ${rig.schema}`)

  await fail()
  await server.query(`NOTIFY ${rig.schema}, 'end'`)
  await until('the last notification has come', () => notices.includes('end'))
  expect(notices).toEqual([expect.stringContaining('"dueMs"'), 'end'])
})

it('the process that has failed a message still has the exact time of a delayed enqueue', async () => {
  const { members, producer, fail } = await fleetOf(3)
  await fail()
  await nextWaits(members)

  await producer.enqueue('b', { delayMs: DELAY_MS / 2 })
  expect(await nextLags(members)).toEqual([0, 2_000, 0])
})

it('a process that waits alone has the exact time of its retry', async () => {
  const { members, broken, fail } = await fleetOf(1)
  await fail()
  expect(await nextWaits(members)).toEqual([DELAY_MS + 1])
  expect(await dueMsOf(broken)).toBeLessThanOrEqual(DELAY_MS + 1)
})

it('if the chosen process does not come, the retry returns to its own, and the frozen ones leave the line', async () => {
  const { rig, broken, fail } = await fleetOf(3)
  const state = async () =>
    (await server.query(`SELECT * FROM ${rig.schema}.queue_states ORDER BY version DESC LIMIT 1`))[0]
  await fail(1)
  const lateAt = Number((await state()).delayed_due_from) + 20
  await until('the retry is 20 ms late', () => Date.now() > lateAt)

  expect(await broken.claim(2)).toMatchObject([{ attempt: 2 }])
  const { waiters, retrier } = await state()
  expect(waiters).toEqual([retrier])
})

it('on the schema of 0.14.0, the process that has failed a message keeps the exact time of its retry', async () => {
  const { members, fail } = await fleetOf(3, 'dfe95eff')
  await fail()
  expect(await nextLags(members)).toEqual([100, 2_000, 0])
})

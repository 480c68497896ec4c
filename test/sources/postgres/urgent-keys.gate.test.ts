/** Tests urgent keys on the PostgreSQL schema of 0.12.0, whose functions lack the rule. */
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { drainPayloads } from '../../../conformance/steps.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const server = await startPostgres()
afterAll(() => server.stop())

it.each([
  ['without', null],
  ['with', { limit: 100, perMs: HOUR_MS, perKey: true }],
])('a role that cannot migrate keeps the old order until the owner migrates, %s a rate', async (_, rate) => {
  const rig = new Rig(onTestFinished)
  const service = rig.client(await withOldSchema(rig, server, 'a66dfeb3'))
  const send = (key: string, priority: number) => service.enqueue(key, { id: key, key, priority })
  await service.configure({ perKey: {}, ageing: { stepMs: HOUR_MS }, rate })
  for (const key of 'abcd') await send(key, 5)
  expect(await service.take()).toBe('a')
  await send('before', 0)
  expect(await service.explain('before')).toMatchObject({ state: 'ready', waitsForNextRound: true })
  expect(await service.take()).toBe('b')

  await rig.client(server.url).enqueue('migrates', { delayMs: HOUR_MS })
  await send('after', 0)
  expect(await drainPayloads(service)).toEqual(['c', 'after', 'd', 'before'])
})

import { consume } from 'millrace'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { all } from '../../../../conformance/wait.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { changed, Rig } from '../../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const ODD = 'é€注文\\한🎉'

it.each([
  ['LATIN1', 'é'],
  ['WIN1252', 'é€'],
  ['EUC_JP', 'é注文'],
  ['SQL_ASCII', 'é🎉'],
])('a database in %s takes any text, and stores the id %s as it is', async (encoding, native) => {
  await server.query(`CREATE DATABASE "${encoding}" ENCODING ${encoding} LOCALE 'C' TEMPLATE template0`)
  const [rig, url] = [new Rig(onTestFinished), changed(server.url, { pathname: encoding })]
  const open = () => rig.queue(rig.backend(url), { maxDeliveries: 1, history: {}, perKey: { concurrency: 1 } }, ODD)
  const [queue, tx, options] = [open(), await rig.session(url), { key: ODD, headers: { odd: ODD } }]
  await Promise.all([native, ODD].map((id) => queue.enqueue(ODD, { id, ...options })))
  await tx.query('BEGIN')
  await open().enqueueWithin(tx, ODD, { id: '🎁', ...options })
  await tx.query('COMMIT; BEGIN')
  await consume(queue.source({ until: 'empty' }), async ({ id, log, ackWithin }) => {
    log(ODD)
    if (id !== '🎁') throw new Error(ODD)
    await ackWithin(tx)
    await tx.query('COMMIT')
  })
  expect(await queue.outcome(ODD)).toMatchObject({ state: 'dead', reason: expect.stringContaining(ODD) })
  const [last] = await all(queue.peek({ state: 'finished' }))
  expect(last).toMatchObject({ id: '🎁', payload: ODD, log: [{ text: ODD }], ...options })
  expect(await rig.backend(url).queues()).toEqual([ODD])
  const { rows } = await tx.query(`SELECT details->>'reason' AS reason FROM ${rig.schema}.readable WHERE id = $1`, [
    native,
  ])
  expect(rows).toEqual([{ reason: expect.stringContaining('é') }])
})

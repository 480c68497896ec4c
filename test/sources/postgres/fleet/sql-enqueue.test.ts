import { bytes } from 'millrace'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.js'
import { startPostgres } from '../../../support/servers/postgres/server.js'
import { Rig } from '../operating/rig.js'

const server = await startPostgres()
afterAll(() => server.stop())
await server.query(postgresSchema())

function open(name, options = {}) {
  const rig = new Rig(onTestFinished)
  return rig.queue(rig.backend(server.url, { schema: 'millrace' }), options, name)
}

it('a trigger enqueues with its transaction, before any process has opened the queue', async () => {
  await server.query(`CREATE TABLE users (name text);
    CREATE FUNCTION greet() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      PERFORM millrace.enqueue('new\\users', to_jsonb(NEW)); RETURN NULL; END $$;
    CREATE TRIGGER greet AFTER INSERT ON users FOR EACH ROW EXECUTE FUNCTION greet()`)
  await server.query(`BEGIN; INSERT INTO users VALUES ('undone'); ROLLBACK`)
  const name = 'Zoë "🙂" \\'.repeat(20)
  await server.query('INSERT INTO users VALUES ($1)', [name])
  const queue = open('new\\users')
  await expectStats(queue, { ready: 1 })
  const delivery = await queue.receive()
  await delivery.ack()
  expect(delivery.payload).toEqual({ name })
})

it('takes an id, a delay, a priority and a key, and drops a duplicate', async () => {
  const [row] =
    await server.query(`SELECT millrace.enqueue('q', '1', priority => 9), millrace.enqueue('q', '2', delay_ms => 6e5),
    millrace.enqueue('q', 'null', id => 'a\\b', key => 'k') AS id, millrace.enqueue('q', '4', id => 'a\\b')`)
  const queue = open('q')
  await expectStats(queue, { ready: 2, delayed: 1 })
  const delivery = await queue.receive()
  await delivery.ack()
  expect([row.id, delivery.id, delivery.key, delivery.payload]).toEqual(['a\\b', 'a\\b', 'k', null])
})

it('makes a dead letter of each message whose key is full', async () => {
  const queue = open('keyed', { perKey: { maxLength: 2 } })
  await queue.enqueue(0, { key: 'a\\', delayMs: 600_000 })
  await server.query(`SELECT millrace.enqueue('keyed', '1', key => key) FROM unnest(ARRAY['a\\', 'a\\', 'b']) key`)
  await expectStats(queue, { ready: 2, delayed: 1, dead: 1 })
})

it.each([
  [`NULL, '1'`, /queue must be a text of 1 to 512 bytes, but is NULL/],
  [`'@workflow/a', '1'`, /queue must .* not begin with @workflow/],
  [`'q', NULL`, /payload must be a JSON value/],
  [`'q', '1', id => repeat('ü', 257)`, /id must be a text of 1 to 512 bytes/],
  [`'q', '1', id => '@step/1'`, /id must .* not begin with @step/],
  [`'q', '1', key => ''`, /key must be/],
  [`'q', '1', delay_ms => 'NaN'`, /delay_ms must be a finite number/],
  [`'q', '1', priority => -1`, /priority must be from 0 to 65535/],
  [`'q', to_jsonb(repeat('x', 1048575))`, /maxPayloadBytes \(1048576\)/],
])('refuses enqueue(%s)', async (values, message) => {
  const refusal = { code: '22023', message: expect.stringMatching(message) }
  await expect(server.query(`SELECT millrace.enqueue(${values})`)).rejects.toMatchObject(refusal)
})

it('obeys the stored codec and limit of a queue', async () => {
  await open('binary', { codec: bytes() }).enqueue(new Uint8Array(1))
  await open('small', { limits: { maxPayloadBytes: 3 } }).enqueue('a')
  await expect(server.query(`SELECT millrace.enqueue('binary', '1')`)).rejects.toThrow(/must be json, but is 'bytes'/)
  await expect(server.query(`SELECT millrace.enqueue('small', '1234')`)).rejects.toThrow(/maxPayloadBytes \(3\)/)
})

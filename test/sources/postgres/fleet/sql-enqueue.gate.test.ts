import { bytes } from 'millrace'
import { postgresSchema } from 'millrace/postgres'
import pg from 'pg'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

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

it('with keepOpen, an id is a duplicate only until its message has ended', async () => {
  const scan = (value) =>
    server.query(`SELECT millrace.enqueue('scans', '${value}', id => 'a', if_exists => 'keepOpen')`)
  const queue = open('scans')
  await scan(1)
  await scan(2)
  expect(await queue.take()).toBe(1)
  await scan(3)
  expect(await queue.take()).toBe(3)
})

it('with if_exists, the last change of a row wins, and max_delay_ms bounds its delay', async () => {
  const change = (value, delays = '') =>
    server.query(`SELECT millrace.enqueue('changes', '${value}', id => 'row', if_exists => 'again' ${delays})`)
  const queue = open('changes')
  await Promise.all([change(1), change(1)])
  await change(2)
  const claimed = await queue.receive()
  await change(3)
  await claimed.ack()
  expect([claimed.payload, await queue.take()]).toEqual([2, 3])
  await change(4, ', delay_ms => 6e5')
  await expectStats(queue, { ready: 0, delayed: 1 })
  await change(5, ', delay_ms => 6e5, max_delay_ms => 1')
  expect(await queue.take()).toBe(5)
})

const NAME_IS_TAKEN = `CREATE FUNCTION old.enqueue_of_revision_2(text, jsonb, text, float8, int, text, boolean)
  RETURNS text LANGUAGE sql AS 'SELECT $3'`

it.each(['SELECT 1', "CREATE VIEW old.uses AS SELECT old.enqueue('q', '1')", NAME_IS_TAKEN])(
  'a migration replaces the function of revision 2, after %s',
  async (use) => {
    await server.query(`DROP SCHEMA IF EXISTS old CASCADE; ${postgresSchema('old')};
      DROP FUNCTION old.enqueue; UPDATE old.format SET revision = 2;
      CREATE FUNCTION old.enqueue(queue text, payload jsonb, id text DEFAULT NULL, delay_ms float8 DEFAULT NULL,
        priority int DEFAULT NULL, key text DEFAULT NULL, notify boolean DEFAULT NULL) RETURNS text LANGUAGE sql AS 'SELECT id';
      ${use}; ${postgresSchema('old')}`)
    await server.query(`SELECT old.enqueue('q', '1', 'a'), old.enqueue('q', '2', 'a', if_exists => 'replace')`)
    expect(await server.query('SELECT FROM old.inbox')).toHaveLength(2)
  },
)

it('a migration adds run_at, and a view of the user goes on calling the old function', async () => {
  const rig = new Rig(onTestFinished)
  const { schema } = rig
  await withOldSchema(rig, server, 'c01d74d9')
  await server.query(`CREATE VIEW ${schema}.uses AS SELECT ${schema}.enqueue('q', '1'); ${postgresSchema(schema)}`)
  await server.query(
    `TABLE ${schema}.uses; SELECT ${schema}.enqueue('q', '2'), ${schema}.enqueue('q', '3', run_at => now())`,
  )
  expect(await server.query(`SELECT FROM ${schema}.inbox`)).toHaveLength(3)
})

it('a message is due at its run_at, and ready if that has passed', async () => {
  await server.query(`SELECT millrace.enqueue('dated', '1', id => 'later', run_at => '2100-01-01 01:00+01'),
    millrace.enqueue('dated', '2', run_at => '1900-01-01')`)
  const queue = open('dated')
  await expectStats(queue, { ready: 1, delayed: 1 })
  expect((await queue.explain('later')).dueAt).toBe(Date.UTC(2100, 0))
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
  [`'q', '1', run_at => 'infinity'`, /run_at must be a finite time/],
  [`'q', '1', run_at => to_timestamp(1803891600000)`, /run_at must be made from seconds/],
  [`'q', '1', run_at => now(), delay_ms => 0`, /run_at must be left out beside delay_ms/],
  [`'q', '1', max_delay_ms => -1`, /max_delay_ms must be a finite number from 0/],
  [`'q', '1', if_exists => 'yes'`, /if_exists must be keep, keepOpen, replace or again/],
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

it('gives a long bigint as a string, also if its digits are those of a number', async () => {
  await server.query(`SELECT millrace.enqueue('round', to_jsonb(1234567890123456800))`)
  expect(await open('round').take()).toBe('1234567890123456800')
})

it('keeps the digits of a bigint that is passed as text or as a number', async () => {
  const row = '(SELECT 7234567890123456789 AS id) AS NEW'
  await server.query(`SELECT millrace.enqueue('ids', to_jsonb(NEW) || jsonb_build_object('id', NEW.id::text)),
    millrace.enqueue('ids', to_jsonb(NEW), priority => 9) FROM ${row}`)
  const codes: string[] = []
  const queue = open('ids', { onWarning: ({ code }: { code: string }) => codes.push(code) })
  expect([await queue.take(), codes]).toEqual([{ id: '7234567890123456789' }, []])
  expect([await queue.take(), codes]).toEqual([{ id: '7234567890123456789' }, []])
})

it('the view shows what a transaction has committed while no process uses the queue', async () => {
  await server.query(`SELECT millrace.enqueue('un\\seen', '{"n":1}', id => 'a\\b', key => 'k\\', priority => 3),
    millrace.enqueue('un\\seen', '2', id => 'later', delay_ms => 6e5)`)
  const columns = `id, state, key, priority, attempt, payload, details, round(extract(epoch FROM due_at - enqueued_at) / 60)::int AS minutes`
  const show = () => server.query(`SELECT ${columns} FROM millrace.readable WHERE queue = 'un\\seen' ORDER BY id`)
  const committed = await show()
  expect(committed).toMatchObject([
    { id: 'a\\b', state: 'ready', key: 'k\\', payload: '{"n": 1}' },
    { id: 'later', state: 'delayed', minutes: 10 },
  ])
  await expectStats(open('un\\seen'), { ready: 1, delayed: 1 })
  expect(await show()).toEqual(committed)
})

it('the view shows an enqueue and an ack of a process, also with a character that no text can hold', async () => {
  const queue = open('pending')
  await queue.enqueue('first', { id: 'first' })
  const delivery = await queue.receive()
  const client = new pg.Client(server.url)
  await client.connect()
  onTestFinished(() => client.end())
  await client.query('BEGIN')
  await queue.enqueueWithin(client, 'second', { id: 'a\0', headers: { from: '\0' } })
  await delivery.ackWithin(client)
  const { rows } = await client.query(
    `SELECT id, state, details FROM millrace.readable WHERE queue = 'pending' ORDER BY state`,
  )
  await client.query('COMMIT')
  expect(rows).toMatchObject([
    { id: 'first', state: 'acking' },
    { id: 'first', state: 'claimed' },
    { id: 'a\\u0000', state: 'ready', details: { headers: { from: '\\u0000' } } },
  ])
})

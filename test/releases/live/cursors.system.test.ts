/** Releases that know no cursor share a queue with a worker that stores one. */
import { expect, it } from 'vitest'
import { startStores } from '../stores/stores.js'
import { TODAY, WITHOUT_TURNS } from '../versions.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })

it.each([
  ...WITHOUT_TURNS.flatMap((release) => [[release, 'sqlite'] as const, [release, 'redis'] as const]),
  ['55cebfad', 'postgres'] as const,
])('%s on %s works on a message with a cursor, and passes the cursor to no new message', async (release, kind) => {
  const store = empty(kind)
  const [old, today] = [new Process(release, store), new Process(TODAY, store)]
  async function advance(): Promise<void> {
    await today.ask('hold', 'q')
    await today.ask('advance', 7)
    await today.ask('settle', 'release')
  }
  async function expectCursor(cursor?: number): Promise<void> {
    expect(await today.ask('call', 'q', 'explain', 'a')).toEqual({ state: 'ready', ahead: 0, attempt: 1, cursor })
  }

  await old.ask('call', 'q', 'configure', { retention: { maxOutcomes: 0 } })
  await old.ask('add', 'q', [['a']])
  await advance()
  expect(await old.ask('hold', 'q')).toBe('a')
  await old.ask('settle', 'release')
  await expectCursor(7)

  await old.ask('call', 'q', 'enqueue', 'replaced', { id: 'a', ifExists: 'replace' })
  await expectCursor(undefined)

  await advance()
  await old.ask('hold', 'q')
  expect(await old.ask('settle', 'ack')).toBe('settled')
  await old.ask('add', 'q', [['a']])
  await expectCursor(undefined)
})

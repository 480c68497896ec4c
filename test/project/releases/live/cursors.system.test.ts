/** Releases that know no cursor, or no resumable split, share a queue with a worker that stores one. */
import { expect, it } from 'vitest'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY, WITHOUT_TURNS } from '../../../support/releases/versions.js'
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

it.each(['sqlite', 'redis', 'postgres'] as const)(
  '0.7.0 on %s sees no cursor of a split, and keeps it',
  async (kind) => {
    const store = empty(kind)
    const [old, today] = [new Process('45f73e93', store), new Process(TODAY, store)]
    await old.ask('add', 'q', [['file', 8]])
    expect(await today.ask('importRows', 'q', { resumable: true }, 3)).toEqual([0, 1, 2])

    expect(await old.ask('call', 'q', 'explain', 'file')).toEqual({ state: 'ready', ahead: 0, attempt: 1 })
    expect(await old.ask('importRows', 'q', {}, 2)).toEqual([0, 1])
    expect(await today.ask('importRows', 'q', { resumable: true }, 2)).toEqual([3, 4])

    await old.ask('hold', 'q')
    expect(await old.ask('cursor')).toBeUndefined()
    await old.ask('advance', 1)
    await old.ask('settle', 'release')
    expect(await today.ask('importRows', 'q', { resumable: true })).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  },
)

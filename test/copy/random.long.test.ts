/** Random stores go through `millrace copy` in all directions. The seed of a queue begins its name. */
import type { Backend } from 'millrace'
import { expect, it } from 'vitest'
import { millrace } from '../support/cli/in-process.ts'
import { DriverClient } from '../support/driver-client.ts'
import { Random } from '../support/random.ts'
import { startStores, WORKFLOW_KINDS } from '../support/releases/stores/stores.ts'
import { scaled } from '../support/scale.ts'
import { ignorePostgresStalls } from '../support/servers/postgres/stalls.ts'
import { fillAtRandom, nameOf } from './random-queue.ts'

ignorePostgresStalls()

const { empty } = await startStores({ withPostgres: true })

const QUEUES = scaled(4)

/** Some stores cannot keep half a character, and have one or more replacement characters for it. Some keep no empty stack. */
function comparable(value: unknown): unknown {
  if (typeof value === 'string') return value.toWellFormed().replace(/\uFFFD+/g, '\uFFFD')
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex')
  if (Array.isArray(value)) return value.map(comparable)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).filter(([name, field]) => name !== 'stack' || field)
  return Object.fromEntries(fields.map(([name, field]) => [name, comparable(field)]))
}

/**
 * Reads through the verbs for people, which the copy does not use. Each store ends the `lost` leases by itself, and promotes their
 * follow-ups then. So those messages have neither the same position nor the same instant of their enqueue.
 */
async function contentOf(backend: Backend, name: string, lost: readonly string[]) {
  const { driver } = new DriverClient(backend, name)
  const page = { limit: 1_000 }
  const { ready, delayed, claimed, dead, paused } = await driver.stats()
  const settings = await driver.settings({})
  const lists = await Promise.all([driver.list('ready', page), driver.list('delayed', page), driver.deadLetters(page)])
  const [inTurn, waiting, died] = lists.map(({ items }) => items.filter(({ id }) => !lost.includes(id)))
  const returned = await Promise.all(lost.map(async (id) => ({ ...(await driver.inspect(id)), enqueuedAt: 0 })))
  // With ageing, messages of different priorities can have the same place.
  if (settings.ageing) inTurn.sort((a, b) => a.priority - b.priority)
  waiting.sort((a, b) => (a.id < b.id ? -1 : 1))
  const messages = await Promise.all([...inTurn, ...waiting, ...died].map(({ id }) => driver.inspect(id)))
  const counts = { ready, delayed, claimed, dead, paused, bytes: await driver.usedBytes() }
  return comparable({ settings, counts, messages, returned })
}

it.each(WORKFLOW_KINDS)(
  'a random store on %s arrives whole in each store',
  { timeout: scaled(100_000) },
  async (from) => {
    const source = empty(from)
    const filled = source.backend()
    const lostClaims = new Map<string, string[]>()
    for (let count = 0; count < QUEUES; count += 1) {
      const seed = 1 + count * WORKFLOW_KINDS.length + WORKFLOW_KINDS.indexOf(from)
      const random = new Random(seed)
      const name = `${seed} ${nameOf(random)}`
      lostClaims.set(name, await fillAtRandom(filled, name, random))
    }
    await filled.close()

    const targets = WORKFLOW_KINDS.map((to) => ({ to, store: empty(to) }))
    for (const { to, store } of targets) {
      const { code, err } = await millrace('copy', source.url, store.url)
      expect.soft(code, `to ${to}: ${err.split('\n').at(-2)}`).toBe(0)
    }
    const [original, ...copies] = [source, ...targets.map(({ store }) => store)].map((store) => store.backend())
    for (const [name, lost] of lostClaims) {
      const expected = await contentOf(original, name, lost)
      for (const [index, copy] of copies.entries())
        expect
          .soft(await contentOf(copy, name, lost), `${JSON.stringify(name)} on ${targets[index].to}`)
          .toEqual(expected)
    }
  },
)

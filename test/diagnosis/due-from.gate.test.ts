import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { onDriver } from '../../src/diagnosis/open.ts'
import { KINDS, startStores } from '../support/releases/stores/stores.ts'

const HOUR_MS = 3_600_000
const { empty } = await startStores({ withPostgres: true })

it.each(['memory', ...KINDS, 'postgres'] as const)(
  'lists delayed messages from or before an instant, on %s',
  async (kind) => {
    const backend = kind === 'memory' ? memoryBackend() : empty(kind).backend()
    await using queue = new Queue('q', { backend })
    await queue.enqueueAll([3, 1, 2, 4].map((hours) => ({ id: `${hours}`, payload: 0, delayMs: hours * HOUR_MS })))
    const { dueAt: dueFrom } = await queue.explain('3')
    await onDriver(backend, 'q', async (driver) => {
      const first = await driver.list('delayed', { limit: 1, dueFrom })
      const second = await driver.list('delayed', { limit: 1, dueFrom, after: first.next })
      expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(['3', '4'])
      const before = await driver.list('delayed', { limit: 2, dueBefore: dueFrom })
      expect([before.items.map(({ id }) => id), before.next]).toEqual([['1', '2'], undefined])
    })
  },
)

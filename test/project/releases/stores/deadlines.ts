/** What a release has left in `live/children/fill-deadlines.js`. */
import { Queue } from 'millrace'
import * as library from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { LONG_ERROR, LONG_INTEGER, NAMES_ITS_DEFAULT, openInvoices } from '../live/children/fill-deadlines.js'

export function testDeadlines(written: Written, kind: Kind, release: string): void {
  const backendOf = async () => (await written(`${release}-deadlines`, kind)).backend()
  const open = async (name, options = {}) => new Queue(name, { backend: await backendOf(), ...options })

  it('a retry has each of its errors, although the store has a repeated one only once', async () => {
    const queue = await open('retries')
    await queue.retries.deadLetterAll(({ id }) => id === 'waits')
    expect(await all(queue.deadLetters)).toMatchObject([{ id: 'waits', errors: Array(3).fill(LONG_ERROR) }])
  })

  it('a retry that is due gets its next attempt', async () => {
    const delivery = await (await open('retries')).receive()
    await delivery.ack()
    expect(delivery).toMatchObject({ id: 'due', attempt: 2 })
  })

  it('the same code keeps what an operator has set instead of its named default', async () => {
    const queue = await open('named', NAMES_ITS_DEFAULT)
    for (const payload of ['old', 'new']) await queue.enqueue(payload)
    expect(await queue.tryTake()).toBe('new')
  })

  it('a long integer from outside stays a string', async () => {
    expect(await (await open('foreign')).tryTake()).toBe(LONG_INTEGER)
  })

  if (kind === 'etcd') return

  it('the message of a slot is retried until the next slot', async () => {
    const slots = new Queue('slots', { backend: await backendOf() })
    const [{ id }] = await all(slots.peek())
    expect((await slots.get(id)).retries).toMatchObject({ rule: 'nextSlot' })
  })

  it('a value, a cancel and a delete reach the runs that they name', async () => {
    const { invoices, work } = openInvoices(library, await backendOf())
    expect(await invoices.status('deleting')).toMatchObject({ isDeletePending: true })
    onTestFinished(work())
    expect(await invoices.outcome('approved')).toEqual({ state: 'done', result: 'yes' })
    expect(await invoices.outcome('cancelled')).toMatchObject({ state: 'cancelled' })
    await expect.poll(() => invoices.status('deleting')).toBeUndefined()
  })

  it('a run with a failed undo is listed', async () => {
    const { invoices } = openInvoices(library, await backendOf())
    expect(await all(invoices.list({ undoFailed: true }))).toMatchObject([{ id: 'undo-failed' }])
  })
}

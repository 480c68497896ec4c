/** A message that has expired in an outage arrives with a `ttlMs` of 0, often in one call with the requests behind it. */
import { afterAll, describe, expect, it } from 'vitest'
import { DEFAULT_SETTINGS, type NewMessage } from '../../../src/contract/driver/driver.ts'
import { STORES, type StoreName } from '../../support/differential/stores.ts'
import { DriverClient } from '../../support/driver-client.ts'

describe.each(Object.keys(STORES) as StoreName[])('on %s, a message that has expired on its way', async (name) => {
  const store = await STORES[name]()
  const backend = store.client()
  afterAll(() => backend.close().then(store.stop))

  async function open(queue: string) {
    const client = new DriverClient(backend, queue)
    await client.driver.settings(DEFAULT_SETTINGS)
    const send = (text: string, options: Partial<NewMessage> = {}) =>
      client.driver.enqueue(
        [{ id: 'code', bytes: Buffer.from(text), priority: 0, delayMs: 0, ...options }],
        client.token(),
      )
    const claimAll = async () => (await client.claim(10)).map(({ bytes }) => Buffer.from(bytes).toString())
    // A backend may take a shorter way once it knows the queue.
    await send('first', { id: 'first' })
    await claimAll()
    return { client, send, claimAll }
  }

  it.each(['keep', 'replace', 'again'] as const)('frees its id for the next enqueue with %s', async (ifExists) => {
    const { client, send, claimAll } = await open(ifExists)
    const answers = await Promise.all([send('expired', { ttlMs: 0 }), send('fresh', { ifExists })])
    expect(answers.flat()).toEqual(['enqueued', 'enqueued'])
    expect(await claimAll()).toEqual(['fresh'])
    expect(await client.stats()).toMatchObject({ expiredTotal: 1 })
  })

  it('takes the place of the message that it replaces, and no claim gets either', async () => {
    const { send, claimAll } = await open('replacing')
    const [, , claimed] = await Promise.all([send('old'), send('new', { ttlMs: 0, ifExists: 'replace' }), claimAll()])
    expect(claimed).toEqual([])
  })
})

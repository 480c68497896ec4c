import { expect, it } from 'vitest'
import { millrace, openStore, paste } from '../support/cli/in-process.ts'

async function withFailedJobs() {
  const store = await openStore({ history: { keepMs: 60_000 } })
  for (const key of ['acme', 'ben']) {
    await store.queue.enqueue({ customer: key }, { id: `of-${key}`, key })
    await (await store.queue.tryReceive())?.deadLetter('no address')
  }
  return store
}

it.each([
  [['--key', 'acme'], ['of-acme']],
  [['--search', '"customer": "acme"'], ['of-acme']],
  [[], ['of-acme', 'of-ben']],
])('peek %j leads to the dead letters that it leaves out', async (words, ids) => {
  const { url } = await withFailedJobs()
  const { err } = await millrace('peek', url, 'q', ...words)
  expect(JSON.parse((await paste(err, '--json')).out)).toMatchObject(ids.map((id) => ({ id, state: 'dead' })))
  expect((await millrace('peek', url, 'q', ...words, '--json')).out).toBe('[]\n')
})

it('peek names no dead letters if none fits', async () => {
  const { url } = await withFailedJobs()
  expect((await millrace('peek', url, 'q', '--key', 'cy')).err).not.toContain('dead')
})

it('peek searches the ready messages beyond its limit', async () => {
  const { url, queue } = await openStore()
  await queue.enqueueAll(['hay', 'hay', 'needle'].map((payload) => ({ payload })))
  const { out } = await millrace('peek', url, 'q', '--state', 'ready', '--search', 'NEEDLE', '--limit', '1', '--json')
  expect(JSON.parse(out)).toMatchObject([{ payload: 'needle' }])
})

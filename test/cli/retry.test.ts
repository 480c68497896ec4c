/** Sends routed letters back, and repairs payloads. */
import { bytes } from 'millrace'
import { describe, expect, it } from 'vitest'
import { bury, messagesOf, millrace, openStore, paste } from '../support/cli/in-process.ts'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { failAll } from '../support/queue/letters/routing.ts'
import { queueOn } from '../support/queues.ts'

const ERRORS = { '-a': 'declined', b: 'declined', c: 'declined twice' }

async function routed(options = {}, other = undefined) {
  const { url, queue, backend } = await openStore(options)
  const refused = other ?? queueOn(backend, {}, 'refused')
  await queue.enqueueAll(Object.keys(ERRORS).map((id) => ({ id, key: id, payload: 1 })))
  await failAll(queue, refused, { errorOf: (id) => ERRORS[id] })
  const ids = async () => (await messagesOf(queue)).map(({ id }) => id)
  return { url, queue, backend, refused, ids, retry: (...words) => millrace('retry', url, 'q', ...words) }
}

describe('retry --from', () => {
  it('is the line that retry offers for a routed letter', async () => {
    const { retry, ids } = await routed()
    const { out, code } = await retry('-a')
    expect([code, out]).toEqual([1, expect.stringContaining('has moved to refused')])
    expect(await paste(out)).toMatchObject({ code: 0, out: expect.stringContaining('is back in q') })
    expect(await ids()).toEqual(['-a'])
    expect(await paste(out)).toMatchObject({ code: 1, out: expect.stringContaining('refused has no dead letter') })
  })

  it.each([
    [[], ['-a', 'b', 'c']],
    [
      ['--error', 'Error: declined'],
      ['-a', 'b'],
    ],
    [['--contains', 'twice'], ['c']],
    [['--key', 'b'], ['b']],
  ])('--all %j asks, and then sends %j', async (flags, expected) => {
    const { retry, ids } = await routed()
    const words = ['--from', 'refused', '--all', ...flags]
    expect((await retry(...words)).err).toContain(`Add --yes to send ${expected.length} letter`)
    expect(await ids()).toEqual([])
    const { out, err } = await retry(...words, '--yes', '--json')
    expect(JSON.parse(out)).toEqual({ queue: 'q', from: 'refused', requeued: expected.length, left: [] })
    expect(err).toBe(`Reading refused\nSent back ${expected.length} of ${expected.length}\n`)
    expect(await ids()).toEqual(expected)
  })

  it('says why letters stay, and fails', async () => {
    const { retry, queue } = await routed()
    await queue.configure({ limits: { maxLength: 2 } })
    await queue.enqueue(2, { id: 'b', ifExists: 'again' })
    expect(await retry('--from', 'refused', '--all', '-y')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/^1 sent back to q.\n1 left .* b: .*with this id.*\n1 left .* c: the queue is full/),
    })
    expect(JSON.parse((await retry('c', '--from', 'refused', '--json')).out)).toEqual({ id: 'c', state: 'full' })
  })

  it('reaches another store by --from-url, and creates no queue', async () => {
    const other = await openStore({}, 'refused')
    const { retry, ids, backend } = await routed({}, other.queue)
    expect(await retry('b', '--from', 'refused')).toMatchObject({ code: 1, err: expect.stringContaining('--from-url') })
    expect(await retry('b', '--from', 'refused', '--from-url', other.url)).toMatchObject({ code: 0 })
    expect([await ids(), await other.queue.size(), await backend.queues()]).toEqual([['b'], 2, ['q']])
  })

  it('refuses flags that do not fit together', async () => {
    const { retry, refused } = await routed()
    const lines = ['--from refused', '--all', 'b --from refused --all', 'b --key b', '--from refused --all --payload 1']
    for (const line of lines)
      expect(await retry(...line.split(' '), '-y')).toMatchObject({ out: '', err: expect.stringContaining('error:') })
    expect(await refused.size()).toBe(3)
  })
})

describe('retry --payload', () => {
  it.each([[['own']], [['b', '--from', 'refused']]])('stores valid JSON digit for digit: %j', async (words) => {
    const { retry, queue } = await routed({ limits: { maxPayloadBytes: 30 } })
    await bury(queue, ['own'])
    expect(await retry(...words, '--payload', '{')).toMatchObject({ code: 1, err: expect.stringContaining('JSON') })
    expect((await retry(...words, '--payload', '1'.repeat(31))).err).toContain('maxPayloadBytes')
    expect(await retry(...words, '--payload', '12345678901234567891')).toMatchObject({ code: 0 })
    expect(await retry(...words, '--payload', '2')).toMatchObject({ code: 1 })
    expect(await messagesOf(queue)).toMatchObject([{ id: words[0], text: '12345678901234567891' }])
  })

  it('refuses a codec that it cannot write', async () => {
    const { url } = await openStore({ codec: bytes() })
    expect((await millrace('retry', url, 'q', 'a', '--payload', '1')).err).toContain('q has the codec bytes')
  })
})

it('sends the letters of a removed queue back only with --create', async () => {
  const { url, backend } = await openStore()
  await (await refuseOrders(backend, ['no zip', 'no zip'])).orders.remove({ force: true })
  const words = ['retry', url, 'orders', '--from', 'refused', '--all', '--yes']
  expect(await millrace(...words)).toMatchObject({ code: 1, err: expect.stringContaining('add --create') })
  expect((await millrace(...words, '--create')).out).toContain('2 sent back to orders.')
})

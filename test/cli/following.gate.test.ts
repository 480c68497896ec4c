/** The subcommands follow a letter that `deadLetter({ to })` has moved. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { messagesOf, millrace, openStore, paste } from '../support/cli/in-process.ts'
import { ENVELOPE, refuseOrders, setRowAside, WRAPPING } from '../support/diagnosis/routed.ts'

async function setUp(options: Parameters<typeof refuseOrders>[2] = {}) {
  const { url, backend } = await openStore()
  const command = (verb: string, ...words: string[]) => millrace(verb, url, ...words)
  return { url, command, ...(await refuseOrders(backend, ['no zip 0', 'no zip 1', 'late\x1b[2J'], options)) }
}

it.each([
  ['remembers the move', {}],
  ['has a history', { history: {} }],
  ['has forgotten the move', { retention: { maxOutcomes: 1 } }],
])('why names the error, the other queue and the way back, if the queue %s', async (_, options) => {
  const { command, orders } = await setUp(options)
  const { out } = await command('why', 'orders', 'order-0')
  expect(out).toMatch(/^order-0 failed, and went to refused as a dead letter .*: Error: no zip 0\n/)
  expect((await command('why', 'refused', 'order-0')).out).toContain('orders order-0 --from refused')
  expect((await command('retry', 'orders', 'order-0')).out).toContain('orders order-0 --from refused')
  await paste(out)
  expect(await messagesOf(orders)).toMatchObject([{ id: 'order-0' }])
})

it('why says that a letter in another store has failed', async () => {
  const { url, backend: other } = await openStore()
  const { command, orders } = await setUp({ other })
  const { out } = await command('why', 'orders', 'order-0')
  expect(out).toMatch(/^order-0 failed, and went to refused .* add --from-url/s)
  await paste(out, '--from-url', url)
  expect(await messagesOf(orders)).toMatchObject([{ id: 'order-0' }])
})

it.each(['orders', 'refused'])('dead %s groups the letters, and offers the line that sends them back', async (name) => {
  const { command, orders } = await setUp()
  const { out } = await command('dead', name)
  expect(out).toMatch(/^Dead letters of orders in refused: 3\n\n.*\n +2 .* order-1 +Error: no zip #\n +1 /)
  expect(out).not.toContain('\x1b')
  expect((await command('dead', name, '--id', 'order-1')).out).toContain('Payload: {"customer":"c1","zip":""}')
  expect((await command('dead', name, '--key', 'c2')).out).toContain('in refused: 1')
  await paste((await command('dead', name, '--contains', 'no zip')).out, '--yes')
  expect(await messagesOf(orders)).toMatchObject([{ id: 'order-0' }, { id: 'order-1' }])
})

it.each(['--requeue', '--purge'])('dead %s names routed letters, and leaves them', async (flag) => {
  const { command, refused } = await setUp()
  expect((await command('dead', 'orders', flag, '--yes')).out).toMatch(
    /^0 \w+d\. .* stay, because .* another queue\.\n\n.* in refused: 3/,
  )
  expect((await command('dead', 'orders', '--id', 'order-0', flag, '--yes')).code).toBe(1)
  expect(await refused.stats()).toMatchObject({ ready: 3 })
})

it('peek leads from a key to its letter, whose origin and error peek and why show', async () => {
  const { command, orders } = await setUp()
  const { err } = await command('peek', 'orders', '--key', 'c1')
  expect((await paste(err)).out).toContain('failed in orders as order-1: Error: no zip 1')
  const [{ id, origin }] = JSON.parse((await paste(err, '--json')).out)
  expect(origin).toEqual({ queue: 'orders', id: 'order-1', reason: 'Error: no zip 1', attempts: 1 })
  const { out } = await command('why', 'refused', '--', id)
  expect(out).toContain('has failed in orders as order-1: Error: no zip 1')
  await paste(out)
  expect(await messagesOf(orders)).toMatchObject([{ id: 'order-1' }])
})

it('dead shows a row that was set aside, and offers no way back', async () => {
  const { command, orders, refused } = await setUp()
  await setRowAside(orders, refused)
  const { out } = await command('dead', 'refused', '--contains', 'no price')
  expect(out).toMatch(/^Rows of orders in refused: 1\n/)
  expect((await paste(out)).out).toContain('failed in orders as part 1 of a.csv: Error: no price')
})

it('each view of a letter warns if a schema has transformed its payload', async () => {
  const validate = (value: unknown) => ({ value: [value] })
  const { command, refused } = await setUp({ schema: { '~standard': { version: 1, vendor: 'test', validate } } })
  const [letter] = await messagesOf(refused)
  const answers = [
    await command('dead', 'orders', '--id', 'order-0'),
    await command('peek', 'refused'),
    await command('why', 'refused', 'order-0'),
    await command('why', 'refused', '--', `${letter?.id}`),
    await paste((await command('why', 'orders', 'order-0')).out),
  ]
  for (const { out } of answers) expect(out).toContain("the schema's input")
  expect((await (await setUp()).command('peek', 'refused')).out).not.toContain('schema')
})

it('dead --id shows the stored input of an own letter, so a repair converts it once', async () => {
  const { url, queue } = await openStore({ schema: WRAPPING })
  await queue.enqueue({ euros: 25 }, { id: 'a' })
  await (await queue.tryReceive())?.deadLetter('no zip')
  const [, shown = ''] = /Payload: (.*)/.exec((await millrace('dead', url, 'q', '--id', 'a')).out) ?? []
  await millrace('retry', url, 'q', 'a', '--payload', shown.replace('}', ',"zip":1}'))
  expect(await queue.tryTake()).toEqual({ order: { euros: 25, zip: 1 } })
})

it.each([
  ['a schema', { schema: WRAPPING }, 'has transformed the payload', 'has changed this payload'],
  ['the codec of the other queue', { otherCodec: ENVELOPE }, 'cannot convert', 'the format of the codec envelope'],
])('retry keeps a letter whose payload %s has changed, and dead warns of it', async (_, options, refusal, doubt) => {
  const { command, refused } = await setUp(options)
  const { out, code } = await command('retry', 'orders', 'order-0', '--from', 'refused')
  expect([out, code, await refused.size()]).toEqual([expect.stringContaining(refusal), 1, 3])
  expect((await command('dead', 'orders', '--id', 'order-0')).out).toContain(doubt)
})

it('retry --payload warns that it cannot check the repair of a transformed payload', async () => {
  const { command } = await setUp({ schema: WRAPPING })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  expect((await command('retry', 'orders', 'order-0', '--from', 'refused', '--payload', '1')).code).toBe(0)
  expect(String(warn.mock.calls[0]?.[0])).toContain('may arrive wrong')
})

it('cancel leads from the first id of a letter to its present id', async () => {
  const { command, refused } = await setUp()
  await paste((await command('cancel', 'refused', 'order-1')).out)
  expect(await messagesOf(refused)).toMatchObject([{ key: 'c0' }, { key: 'c2' }])
})

it('peek --search and dead --id succeed for a routed letter', async () => {
  const { command } = await setUp()
  const { out } = await command('peek', 'refused', '--search', '"customer":"c1"', '--json')
  expect(JSON.parse(out)).toMatchObject([{ key: 'c1' }])
  expect((await command('dead', 'refused', '--id', 'order-1')).code).toBe(0)
  expect((await command('dead', 'refused', '--id', 'order-9')).code).toBe(1)
})

it('dead offers the way back to another store', async () => {
  const other = await openStore()
  const { url, orders } = await setUp({ other: other.backend })
  const { out } = await millrace('dead', other.url, 'refused')
  await paste(out.replace('retry URL', `retry ${url}`), '--yes')
  expect(await orders.stats()).toMatchObject({ ready: 3 })
  expect((await millrace('retry', other.url, 'orders', '--from', 'refused', '--all')).err).toContain('--from-url')
})

it('retry --payload in the queue of letters names the right command, for either id', async () => {
  const { command, orders, refused } = await setUp()
  const [letter] = await messagesOf(refused)
  for (const id of [`${letter?.id}`, 'order-1'])
    await paste(
      (await command('retry', '--payload', '7', '--', 'refused', id)).err.replace('--payload JSON', '--payload 7'),
    )
  expect(await messagesOf(orders)).toMatchObject(['order-0', 'order-1'].map((id) => ({ id, payload: 7 })))
})

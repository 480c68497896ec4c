/** A queue has a dead letter of its own and routed ones. No subcommand reports the one kind as if it were all. */
import { expect, it } from 'vitest'
import { bury, messagesOf, millrace, openStore, paste } from '../support/cli/in-process.ts'
import { refuseOrders } from '../support/diagnosis/routed.ts'

async function setUp(options: Parameters<typeof refuseOrders>[2] = {}) {
  const { url, backend } = await openStore()
  const { orders, refused } = await refuseOrders(backend, ['no zip 0', 'no zip 1', 'late'], options)
  await bury(orders, ['own'], 'no zip 9')
  const command = (line: string) => {
    const [verb = '', ...words] = line.split(' ')
    return millrace(verb, url, ...words)
  }
  return { command, orders, refused }
}

it.each([
  [
    'dead orders --requeue',
    /1 requeued\.\n\n.* stay, because .* another queue\.\n\nDead letters of orders in refused: 3\n/,
  ],
  [
    'dead orders --purge',
    /1 purged\.\n\n.* stay, because .* another queue\.\n\nDead letters of orders in refused: 3\n/,
  ],
  [
    'dead orders --purge --contains zip',
    /1 purged\.\n\n.* stay, because .* another queue\.\n\nDead letters of orders in refused: 2\n/,
  ],
  ['purge orders --state dead', /^1 purged.*\n\n.* stay\.\n\nDead letters of orders in refused: 3\n/],
  ['purge orders --state dead --key c1', /^0 purged.* stay\.\n\nDead letters of orders in refused: 1\n/s],
])('%s names the routed letters that stay', async (line, text) => {
  const { command, refused } = await setUp()
  expect(await command(`${line} --yes`)).toMatchObject({ code: 0, out: expect.stringMatching(text) })
  expect(await refused.size()).toBe(3)
})

it('dead --requeue prints a command that sends the routed letters back', async () => {
  const { command, orders } = await setUp()
  const { out } = await paste((await command('dead orders --requeue --yes')).out, '--yes')
  expect([out, await orders.size()]).toEqual(['3 sent back to orders.\n', 4])
})

it('retry --from --all names the own letters that stay, if they fit its filter', async () => {
  const { command, orders } = await setUp()
  expect((await command('retry orders --from refused --all --contains late --yes')).out).toBe(
    '1 sent back to orders.\n',
  )
  const { out } = await command('retry orders --from refused --all --yes')
  expect(out).toContain('orders still keeps 1 dead letter of its own.')
  await paste(out, '--yes')
  expect(await orders.stats()).toMatchObject({ ready: 4, dead: 0 })
})

it('retry --from --contains offers a line that requeues only the own letters with that error', async () => {
  const { command, orders } = await setUp()
  await bury(orders, ['other'], 'no stock')
  await paste((await command('retry orders --from refused --all --contains zip --yes')).out, '--yes')
  expect([await orders.get('own'), await orders.get('other')]).toMatchObject([{ state: 'ready' }, { state: 'dead' }])
})

it('dead --purge offers the line that deletes a routed letter, and not the way back', async () => {
  const { command, orders, refused } = await setUp()
  await paste((await command('dead orders --id order-1 --purge --yes')).out)
  expect(await messagesOf(orders)).toEqual([])
  expect(await messagesOf(refused)).toMatchObject([{ key: 'c0' }, { key: 'c2' }])
})

it.each([
  ['', 3],
  [' --contains zip', 2],
  [' --key c2', 1],
])(
  'dead --purge%s offers the line that deletes those routed letters, also of a removed queue',
  async (flags, count) => {
    const { command, orders, refused } = await setUp()
    await refused.enqueue('no letter')
    await orders.remove({ force: true })
    const { out } = await paste((await command(`dead refused --purge --yes${flags}`)).out, '--yes')
    expect(out).toMatch(`${count} purged.`)
    expect(await refused.size()).toBe(4 - count)
  },
)

it('dead --from deletes nothing without --purge, without a yes, or for another home', async () => {
  const { command, refused } = await setUp()
  for (const line of ['orders --from refused --yes', 'orders --from refused --purge'])
    expect((await command(`dead ${line}`)).code).toBe(1)
  expect((await command('dead other --from refused --purge --yes')).out).toMatch(/^0 purged/)
  expect(await refused.size()).toBe(3)
})

it.each(['requeue', 'purge'])('dead --id --%s exits with 1 for a routed letter, which stays', async (verb) => {
  const { command, refused } = await setUp()
  const answer = await command(`dead orders --id order-1 --${verb} --yes`)
  expect(answer).toMatchObject({ code: 1, out: expect.stringContaining(`0 ${verb}d.`) })
  expect(await refused.size()).toBe(3)
})

it.each([
  ['its own letter', 'own', {}, 0],
  ['a routed letter', 'order-0', {}, 0],
  ['a routed letter whose move is forgotten', 'order-0', { retention: { maxOutcomes: 1 } }, 1],
])('cancel says that %s stays, and how to delete it', async (_, id, options, code) => {
  const { command, orders, refused } = await setUp(options)
  const answer = await command(`cancel orders ${id}`)
  expect(answer).toMatchObject({ code, out: expect.stringContaining(`${id} is not cancelled: its dead letter stays`) })
  await paste(answer.out, ...(id === 'own' ? ['--yes'] : []))
  await orders.deadLetters.requeueAll()
  await orders.deadLetters.requeueAll({ from: refused })
  const revived = (await messagesOf(orders)).map((message) => message.id)
  expect([revived.length, revived.includes(id)]).toEqual([3, false])
})

it('cancel names the queue of a letter that it cannot see', async () => {
  const { command } = await setUp({ other: (await openStore()).backend })
  expect((await command('cancel orders order-0')).out).toMatch(/went to refused .* may still be there/)
})

it.each(['purge refused', 'remove refused --force'])(
  '%s asks about the dead letters that it would delete',
  async (line) => {
    const { command } = await setUp()
    expect((await command(line)).err).toContain('among them dead letters of other queues')
    expect((await command('remove orders --force')).err).not.toContain('among them')
  },
)

it('status shows that the first queue fails, and leads to all its letters', async () => {
  const { command, orders } = await setUp()
  await orders.deadLetters.purge('own')
  const { out } = await command('status')
  expect(out).toMatch(/^orders .* 0 +3 dead letters in refused$/m)
  const [finding = ''] = /\[warning\] orders: 3 messages died.*no zip #\n.*/.exec(out) ?? []
  expect((await paste(finding)).out).toContain('Dead letters of orders in refused: 3')
})

it('status counts the letters of a queue behind many others, and why gives a letter no attempts', async () => {
  const { command, refused, orders } = await setUp()
  const lettersOf = (queue: string, length: number) =>
    Array.from({ length }, (_, at) => {
      return { id: `${queue}-${at}`, payload: 0, headers: { 'millrace-queue': queue, 'millrace-id': `${at}` } }
    })
  await refused.enqueueAll([...lettersOf('mails', 30), ...lettersOf(orders.name, 40)])
  expect((await command('status')).out).toMatch(/^orders .* 43 dead letters in refused$/m)
  expect((await command('why refused orders-0')).out).not.toContain('attempts left')
})

it('peek and dead show the id and the attempts that a letter had in its first queue', async () => {
  const { command, refused } = await setUp()
  const origin = { 'millrace-queue': 'orders', 'millrace-id': 'x', 'millrace-reason': 'late', 'millrace-attempts': '3' }
  await refused.enqueue(1, { key: 'ada', headers: { ...origin, trace: 't' } })
  expect((await command('peek refused --key ada')).out).toMatch(/\nx +dead +0 +3 /)
  expect((await command('dead orders --id x')).out).toContain(
    'Attempts: 3\nKey: ada\nHeaders:\n  trace: t\nPayload: 1\nErrors, oldest first:\n  late\n',
  )
})

it('keeps the JSON that scripts read', async () => {
  const { command, refused } = await setUp()
  const json = async (line: string) => JSON.parse((await command(`${line} --json`)).out)
  const [{ id }] = await messagesOf(refused)
  expect((await json('peek refused'))[0]).toMatchObject({ id, state: 'ready', attempt: 1 })
  expect(await json('cancel orders order-0')).toEqual({ id: 'order-0', state: 'finished' })
  expect(await json('dead orders --purge --yes')).toMatchObject({ count: 1, purged: 1 })
  const [first] = await json('status')
  expect(first).toMatchObject({ queue: 'orders', dead: 0, findings: [{ code: 'failing' }] })
  expect(first).not.toHaveProperty('held')
})

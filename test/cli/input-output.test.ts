/** The command reads and prints odd ids and long listings, and shows no password. */
import { bytes, consume } from 'millrace'
import { afterAll, expect, it } from 'vitest'
import { bury, millrace, openStore } from '../support/cli/in-process.ts'
import { reservePort } from '../support/servers/free-ports.ts'

const unused = await reservePort()
afterAll(() => unused.release())

it('takes a word with a dash for the id that is missing', async () => {
  const { url, queue } = await openStore()
  await queue.enqueue('a', { id: '-Vabc' })
  expect(JSON.parse((await millrace('cancel', url, '--json', 'q', '-Vabc')).out)).toEqual({
    id: '-Vabc',
    state: 'cancelled',
  })
})

it('escapes control characters, and keeps JSON exact', async () => {
  const { url, queue } = await openStore({ codec: bytes() })
  const [id, reason] = ['a\x1b[2J', 'b\x9b\u202e\nc']
  await queue.enqueue(Buffer.from('{"n":\n1234567890123456789}'), { id })
  await (await queue.tryReceive())?.deadLetter(reason)
  const { out } = await millrace('dead', url, 'q', '--id', id)
  expect(out).toContain("$'a\\x1b[2J'")
  expect(out).toContain('Payload: {"n":1234567890123456789}\nErrors, oldest first:\n  b\\u009b\\u202e\\nc\n')
  const json = (await millrace('peek', url, 'q', '--state', 'dead', '--json')).out
  expect(json).toMatch(/^[ -~]*1234567890123456789[ -~]*\n$/)
  expect(JSON.parse(json)).toMatchObject([{ id, lastError: reason }])
})

const EMPTY = [
  ['--error', 'dead', 'q', '--error', '', '--purge', '--yes'],
  ['--error', 'dead', 'q', '--error= ', '--requeue', '--yes'],
  ['--contains', 'dead', 'q', '--contains= ', '--purge', '--yes'],
  ['--id', 'dead', 'q', '--id=', '--purge', '--yes'],
  ['--key', 'pause', 'q', '--key', ''],
  ['<id>', 'cancel', 'q', ''],
  ['<queue>', 'pause', ''],
  ['<workflow>', 'runs', ''],
]

it.each(EMPTY)('refuses an empty %s of %s', async (name, verb, ...args) => {
  const { url, queue } = await openStore()
  await bury(queue, ['a'])
  const err = `error: ${name} is empty. Is a shell variable not set?\n`
  expect(await millrace(verb, url, ...args)).toEqual({ code: 1, out: '', err })
  expect(await queue.stats()).toMatchObject({ dead: 1, paused: false })
})

const ERRORS = [
  ['\x1b[31mred\r\n550 no', '\\u001b[31mred'],
  ['\nno redis://u:s3cr3t@h', 'no redis://u:PASSWORD@h'],
]

it.each(ERRORS)('finds the error %j as it shows it', async (reason, shown) => {
  const { url, queue } = await openStore()
  await bury(queue, ['a'], reason)
  await bury(queue, ['b'])
  const { out } = await millrace('dead', url, 'q', '--error', shown)
  expect(out).toContain('Dead letters: 1\n')
  expect(out).toContain(`  ${shown}\n`)
})

it('says that the password in an id must be filled in', async () => {
  const { url, queue } = await openStore()
  const [id, shown] = ['redis://u:s3cr3t@h/x', 'redis://u:PASSWORD@h/x']
  await bury(queue, [id])
  const calls = [
    ['why', url, 'q', id],
    ['dead', url, 'q', '--id', shown],
    ['why', url, 'q', shown],
    ['cancel', url, 'q', shown],
  ]
  for (const args of calls) {
    const { out } = await millrace(...args)
    expect(out).toContain('Fill it in')
    expect(out).not.toContain('s3cr3t')
  }
})

it('explains a follow-up, and that a cancel ends it too', async () => {
  const { url, queue } = await openStore()
  await queue.enqueue('old', { id: 'page' })
  const delivery = await queue.tryReceive()
  await queue.enqueue('new', { id: 'page', ifExists: 'again' })
  const [claimed, followUp] = [await millrace('why', url, 'q', 'page'), await millrace('why', url, 'q', '@again/page')]
  expect(claimed.out).toMatch(/\nA follow-up .* will run after .* also cancels the follow-up\.\nNext: /)
  expect(followUp.out).toMatch(
    /^@again\/page is a follow-up \(the same id with a newer payload\), and waits until page has finished or failed.* q page\n$/s,
  )
  await delivery?.ack()
})

const URL = 'redis://ada:s3cr3t x@127.0.0.1:PORT'
const MISTAKES = [
  [URL, 'status'],
  ['status', 'sqlite:x.db', `--url=${URL}`],
  ['status', `'${URL.replace('@', '#@')}'`],
  ['status', 'ada:s3cr3t@127.0.0.1'],
  ['status', 'sqlite:x.db', '-as3cr3t'],
  ['peek', 'sqlite:x.db', 'q', '--limit', URL],
  ['peek', 'q', URL],
]

it.each(MISTAKES)('shows no password for %j %j', async (...args) => {
  const { code, out, err } = await millrace(...args.map((word) => word.replace('PORT', String(unused.port))))
  expect({ code, out }).toEqual({ code: 1, out: '' })
  expect(err).not.toContain('s3cr3t')
})

it('counts the dead letters that have too many different errors for a table', async () => {
  const { url, queue } = await openStore()
  const inLetters = (id: number) => String(id).replace(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)))
  await queue.enqueueAll(Array.from({ length: 1_002 }, (_, id) => ({ payload: `no order ${inLetters(id)}` })))
  await consume(queue.source({ until: 'empty' }), (each) => each.deadLetter(each.payload), { concurrency: 100 })
  expect(JSON.parse((await millrace('dead', url, 'q', '--json')).out)).toMatchObject({ count: 1_002, ungrouped: 2 })
})

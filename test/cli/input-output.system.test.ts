/** The command reads and prints odd ids and long listings, and shows no password. */
import { once } from 'node:events'
import { mkdtempSync, renameSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, Queue, type QueueOptions } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { IS_WHOLE } from '../support/whole.js'
import { bundleCommand, start } from './running.js'

const { program, millrace, atTerminal } = await bundleCommand()

function open<T>(name = 'q', options: Partial<QueueOptions<T>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-command-'))
  const backend = sqliteBackend(join(folder, 'x.db'), { durability: 'normal' })
  onTestFinished(() => backend.close())
  return { folder, url: `sqlite:${folder}/x.db`, queue: new Queue<T>(name, { ...options, backend }) }
}

async function kill(queue: Queue, ids: readonly string[], reason = 'no paper'): Promise<void> {
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  for (const _ of ids) await (await queue.tryReceive())?.deadLetter(reason)
}

/** Runs a line in a shell in which `npx millrace` is the command. */
function shell(line: string, env = {}) {
  return start('bash', ['--norc', '-c', `npx() { shift; '${process.execPath}' '${program}' "$@"; }; ${line}`], env)
    .ended
}

const NAMES = [
  ['-q', "-V it's $HOME\n\x1b"],
  ['redis:jobs', '-abc'],
  ['my queue', '--json'],
]

it.each(NAMES.slice(0, IS_WHOLE ? undefined : 1))('suggests a command that can be pasted: %j, %j', async (name, id) => {
  const { url, queue } = open(name)
  await kill(queue, [id])
  const env = { MILLRACE_URL: url }
  const { out } = await start(process.execPath, [program, 'why', url, '--', name, id], env).ended
  const [line = ''] = /npx millrace.*/.exec(out) ?? []
  expect(line).not.toContain(url)
  expect(await shell(line, env)).toMatchObject({ code: 0, err: '' })
  expect(await queue.explain(id)).toMatchObject({ state: 'ready' })
})

it('takes a word with a dash for the id that is missing', async () => {
  const { url, queue } = open()
  await queue.enqueue('a', { id: '-Vabc' })
  expect(JSON.parse((await millrace('cancel', url, '--json', 'q', '-Vabc')).out)).toEqual({
    id: '-Vabc',
    state: 'cancelled',
  })
})

it('escapes control characters, and keeps JSON exact', async () => {
  const { url, queue } = open('q', { codec: bytes() })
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
  ['--id', 'dead', 'q', '--id=', '--purge', '--yes'],
  ['--key', 'pause', 'q', '--key', ''],
  ['<id>', 'cancel', 'q', ''],
  ['<queue>', 'pause', ''],
  ['<workflow>', 'runs', ''],
]

it.each(EMPTY.slice(0, IS_WHOLE ? undefined : 1))('refuses an empty %s of %s', async (name, verb, ...args) => {
  const { url, queue } = open()
  await kill(queue, ['a'])
  const err = `error: ${name} is empty. Is a variable of the shell not set?\n`
  expect(await millrace(verb, url, ...args)).toEqual({ code: 1, out: '', err })
  expect(await queue.stats()).toMatchObject({ dead: 1, paused: false })
})

const ERRORS = [
  ['\x1b[31mred\r\n550 no', '\\u001b[31mred'],
  ['\nno redis://u:s3cr3t@h', 'no redis://u:PASSWORD@h'],
]

it.each(ERRORS.slice(0, IS_WHOLE ? undefined : 1))('finds the error %j as it shows it', async (reason, shown) => {
  const { url, queue } = open()
  await kill(queue, ['a'], reason)
  await kill(queue, ['b'])
  const { out } = await millrace('dead', url, 'q', '--error', shown)
  expect(out).toContain('Dead letters: 1\n')
  expect(out).toContain(`  ${shown}\n`)
})

it('says that the password in an id must be filled in', async () => {
  const { url, queue } = open()
  const [id, shown] = ['redis://u:s3cr3t@h/x', 'redis://u:PASSWORD@h/x']
  await kill(queue, [id])
  const calls = [
    ['why', url, 'q', id],
    ['dead', url, 'q', '--id', shown],
    ['why', url, 'q', shown],
    ['cancel', url, 'q', shown],
  ]
  for (const args of calls.slice(0, IS_WHOLE ? undefined : 1)) {
    const { out } = await millrace(...args)
    expect(out).toContain('Fill it in')
    expect(out).not.toContain('s3cr3t')
  }
})

it('explains a follow-up, and that a cancel ends it too', async () => {
  const { url, queue } = open()
  await queue.enqueue('old', { id: 'page' })
  const delivery = await queue.tryReceive()
  await queue.enqueue('new', { id: 'page', ifExists: 'again' })
  const [claimed, followUp] = await Promise.all(['page', '@again/page'].map((id) => millrace('why', url, 'q', id)))
  expect(claimed?.out).toMatch(/\nA follow-up waits .* A cancel ends both\.\nNext: /)
  expect(followUp?.out).toMatch(
    /^@again\/page is a follow-up, and waits until the claim of page has ended.* q page\n$/s,
  )
  await delivery?.ack()
})

const URL = 'redis://ada:s3cr3t x@127.0.0.1:1'
const MISTAKES = [
  [URL, 'status'],
  ['status', 'sqlite:x.db', `--url=${URL}`],
  ['status', `'${URL.replace('@', '#@')}'`],
  ['status', 'ada:s3cr3t@127.0.0.1'],
  ['status', 'sqlite:x.db', '-as3cr3t'],
  ['peek', 'sqlite:x.db', 'q', '--limit', URL],
  ['peek', 'q', URL],
]

it.each(MISTAKES.slice(0, IS_WHOLE ? undefined : 2))('shows no password for %j %j', async (...args) => {
  const { code, out, err } = await millrace(...args)
  expect({ code, out }).toEqual({ code: 1, out: '' })
  expect(err).not.toContain('s3cr3t')
})

it('purges only the dead letters that it has asked about', async () => {
  const { url, queue } = open()
  await kill(queue, ['a', 'b', 'c'])
  const meanwhile = async () => {
    await queue.deadLetters.requeue('b')
    await (await queue.tryReceive())?.deadLetter('no paper')
    await kill(queue, ['d', 'e'])
  }
  const out = await atTerminal(['dead', url, 'q', '--purge'], { answer: 'y\n', meanwhile })
  expect(out).toMatch(/purge 3 of .*\n2 purged\. The other 1 /s)
  const left: string[] = []
  for await (const { id } of queue.deadLetters) left.push(id)
  expect(left).toEqual(['b', 'd', 'e'])
})

it('prints more than fits in its heap, and ends quietly when its reader has seen enough', async () => {
  const { url, queue } = open()
  const count = IS_WHOLE ? 200 : 70
  for (let done = 0; done < count; done += 10) await queue.enqueueAll(new Array(10).fill({ payload: 'x'.repeat(1e6) }))
  const args = ['--max-old-space-size=48', program, 'peek', url, 'q', '--limit', '200', '--json']
  const whole = await start(process.execPath, args).ended
  expect({ code: whole.code, count: whole.out.split('"payload"').length - 1 }).toEqual({ code: 0, count })
  const { child, ended } = start(process.execPath, args)
  await once(child.stdout, 'data')
  child.stdout.destroy()
  expect(await ended).toMatchObject({ code: 0, err: '' })
})

it.runIf(IS_WHOLE)('counts the dead letters that have too many different errors for a table', async () => {
  const { url, queue } = open()
  const inLetters = (id: number) => String(id).replace(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)))
  for (let id = 0; id < 1_002; id += 1) await kill(queue, [`${id}`], `no order ${inLetters(id)}`)
  expect(JSON.parse((await millrace('dead', url, 'q', '--json')).out)).toMatchObject({ count: 1_002, ungrouped: 2 })
})

it('opens the file that a release has made of a URL, and warns', async () => {
  const { folder, queue } = open()
  await queue.enqueue('a')
  await queue.close()
  renameSync(join(folder, 'x.db'), join(folder, 'sqlite:x.db'))
  const { out, err } = await shell(`cd '${folder}'; npx millrace status sqlite:x.db --json`)
  expect(JSON.parse(out)).toMatchObject([{ queue: 'q', ready: 1 }])
  expect(err).toContain('has an odd name')
})

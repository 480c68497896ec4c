/** The command in a shell, in a pipe and at a terminal. */
import { once } from 'node:events'
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bury, openStore } from '../support/cli/in-process.ts'
import { bundleCommand, start } from '../support/cli/running.ts'
import { startStores } from '../support/releases/stores/stores.ts'

const [{ program, millrace, atTerminal }, { written }] = await Promise.all([bundleCommand(), startStores()])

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

it.each(NAMES)('suggests a command that can be pasted: %j, %j', async (name, id) => {
  const { url, queue } = await openStore({}, name)
  await bury(queue, [id])
  const env = { MILLRACE_URL: url }
  const { out } = await start(process.execPath, [program, 'why', url, '--', name, id], env).ended
  const [line = ''] = /npx millrace.*/.exec(out) ?? []
  expect(line).not.toContain(url)
  expect(await shell(line, env)).toMatchObject({ code: 0, err: '' })
  expect(await queue.explain(id)).toMatchObject({ state: 'ready' })
})

it('opens the file that a release has made of a URL, and warns', async () => {
  const { folder, queue } = await openStore()
  await queue.enqueue('a')
  await queue.close()
  renameSync(join(folder, 'x.db'), join(folder, 'sqlite:x.db'))
  const { out, err } = await shell(`cd '${folder}'; npx millrace status sqlite:x.db --json`)
  expect(JSON.parse(out)).toMatchObject([{ queue: 'q', ready: 1 }])
  expect(err).toContain('has an odd name')
})

it('purges only the dead letters that it has asked about', async () => {
  const { url, queue } = await openStore()
  await bury(queue, ['a', 'b', 'c'])
  const meanwhile = async () => {
    await queue.deadLetters.requeue('b')
    await (await queue.tryReceive())?.deadLetter('no paper')
    await bury(queue, ['d', 'e'])
  }
  const out = await atTerminal(['dead', url, 'q', '--purge'], { answer: 'y\n', meanwhile })
  expect(out).toMatch(/purge 3 of .*\n2 purged\. The other 1 /s)
  const left: string[] = []
  for await (const { id } of queue.deadLetters) left.push(id)
  expect(left).toEqual(['b', 'd', 'e'])
})

it('prints more than fits in its heap, and ends quietly when its reader has seen enough', async () => {
  const { url, queue } = await openStore()
  const count = 70
  for (let done = 0; done < count; done += 10) await queue.enqueueAll(new Array(10).fill({ payload: 'x'.repeat(1e6) }))
  const args = ['--max-old-space-size=48', program, 'peek', url, 'q', '--limit', '200', '--json']
  const whole = await start(process.execPath, args).ended
  expect({ code: whole.code, count: whole.out.split('"payload"').length - 1 }).toEqual({ code: 0, count })
  const { child, ended } = start(process.execPath, args)
  await once(child.stdout, 'data')
  child.stdout.destroy()
  expect(await ended).toMatchObject({ code: 0, err: '' })
})

describe('at a terminal', () => {
  it('asks before it acts', async () => {
    const { url, queue } = await openStore({}, 'orders')
    await bury(queue, ['a'])
    const args = ['dead', url, 'orders', '--purge']
    expect(await atTerminal(args, { answer: 'n\n' })).toContain('purge 1 of the dead letters of orders?')
    expect(await queue.stats()).toMatchObject({ dead: 1 })
    expect(await atTerminal(args, { answer: 'y\n' })).toContain('1 purged')
    expect(await queue.stats()).toMatchObject({ dead: 0 })
  })

  it('prints colours, and none into a pipe or with NO_COLOR', async () => {
    const { url, queue } = await openStore({}, '\x1b[31mred')
    await queue.enqueue('a')
    const args = ['status', url]
    expect(await atTerminal(args)).toContain('\x1b[1mQUEUE')
    expect(await atTerminal(args, { env: { NO_COLOR: '1' } })).not.toContain('\x1b')
    expect((await millrace(...args)).out).not.toContain('\x1b')
  })
})

it('upgrades at a terminal only after a yes', async () => {
  const { url, dump } = await written('6f59bc4', 'sqlite')
  const before = await dump()
  expect(await atTerminal(['upgrade', url], { answer: '\n' })).toContain('upgrade the store? [y/N]')
  expect(await dump()).toBe(before)
  expect(await atTerminal(['upgrade', url], { answer: 'y\n' })).toContain('The store has format 3 now.')
})

it('upgrades no queue that it has not asked about', async () => {
  const { url, dump } = await written('6f59bc4', 'redis')
  const redis = new Redis(url)
  onTestFinished(() => redis.disconnect())
  let before: unknown
  const meanwhile = async () => {
    await redis.copy('millrace:{aged}:q', 'millrace:{late}:q')
    before = await dump()
  }
  expect(await atTerminal(['upgrade', url], { answer: 'y\n', meanwhile })).toContain('late has appeared meanwhile')
  expect(await dump()).toBe(before)
})

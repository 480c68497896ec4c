/** Runs the command in the process of the test. That is quick, and counts for the coverage. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue, type QueuedMessage, type QueueOptions } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { onTestFinished, vi } from 'vitest'
import { runCommand } from '../../../src/cli/program.ts'

class Exit extends Error {}

/** Await each call before the next, because they share the streams and the exit code. */
export async function millrace(...words: readonly string[]) {
  const printed = { out: '', err: '' }
  const into = (name: 'out' | 'err') => (text: unknown) => {
    printed[name] += text
    return true
  }
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation(into('out')),
    vi.spyOn(process.stderr, 'write').mockImplementation(into('err')),
    vi.spyOn(process, 'exit').mockImplementation((code) => {
      process.exitCode = code
      throw new Exit()
    }),
  ]
  try {
    await runCommand(words).catch((error) => {
      if (!(error instanceof Exit)) throw error
    })
    return { ...printed, code: process.exitCode ?? 0 }
  } finally {
    process.exitCode = undefined
    for (const spy of spies) spy.mockRestore()
  }
}

/** A new SQLite file with one queue. */
export async function openStore(options: Partial<QueueOptions<unknown>> = {}, name = 'q') {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-command-'))
  const backend = sqliteBackend(join(folder, 'x.db'), { durability: 'normal' })
  const queue = new Queue(name, { ...options, backend })
  onTestFinished(async () => {
    await queue.close({ graceMs: 0 })
    await backend.close()
  })
  await queue.stats()
  return { folder, url: `sqlite:${folder}/x.db`, backend, queue }
}

/** Makes a dead letter of each id. The queue must have no ready message. */
export async function bury(queue: Queue, ids: readonly string[], reason = 'no paper'): Promise<void> {
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  for (const _ of ids) await (await queue.tryReceive())?.deadLetter(reason)
}

export async function messagesOf(queue: Queue) {
  const all: (QueuedMessage<unknown> & { text: string })[] = []
  for await (const message of queue.peek()) all.push({ ...message, text: Buffer.from(message.bytes).toString() })
  return all
}

/** Runs the last command that an output suggests. */
export function paste(out: string, ...more: readonly string[]) {
  const [, line = ''] = [...out.matchAll(/npx millrace (.*)/g)].at(-1) ?? []
  return millrace(...[...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word), ...more)
}

/**
 * The schedules of a store: lists them, and runs one now.
 */
import type { Command } from 'commander'
import { shellWord } from '../../contract/safe-text.js'
import { ago } from '../../diagnosis/words.js'
import type { Backend } from '../../index.js'
import { type ListedSchedule, Schedules } from '../../workflow/index.js'
import { verb } from '../arguments.js'
import { cut, type OutputOptions, print, table } from '../output.js'
import { onBackend } from '../store.js'

const HEAD = ['SCHEDULES', 'NAME', 'WHEN', 'TO', 'LAST', 'NEXT', '']

type Listed = ListedSchedule & { readonly schedules: string }

export function addSchedules(program: Command): void {
  verb(program, 'schedules', 'show each schedule with its last and its next slot').action((url, options) =>
    onBackend(url, (backend) => schedules(backend, options)),
  )
  verb(program, 'run-now', 'send the message of a schedule now')
    .argument('<schedules>', 'the name of its Schedules')
    .argument('<name>')
    .action((url, owner, name, options) => onBackend(url, (backend) => runNow(backend, owner, name, options)))
}

async function schedules(backend: Backend, options: OutputOptions): Promise<void> {
  const found: Listed[] = []
  for (const name of await Schedules.names(backend))
    for (const schedule of await new Schedules(name, { backend }).list()) found.push({ schedules: name, ...schedule })
  print(found, options, () => (found.length === 0 ? 'No schedules.' : table(HEAD, found.map(rowOf))))
}

function rowOf({ schedules, name, queue, options, lastAt = 0, manual, nextAt, lastError }: Listed): string[] {
  const when =
    options.cron === undefined ? `every ${options.everyMs} ms` : `${options.cron} ${options.timeZone ?? 'UTC'}`
  const note = lastError === undefined ? (nextAt < Date.now() ? 'overdue' : '') : `last error: ${cut(lastError)}`
  const last = lastAt || manual ? ago(Math.max(lastAt, manual?.at ?? 0)) : '-'
  return [shellWord(schedules), shellWord(name), when, shellWord(queue), last, ago(nextAt), note]
}

async function runNow(backend: Backend, owner: string, name: string, options: OutputOptions): Promise<void> {
  const owners = await Schedules.names(backend)
  if (!owners.includes(owner)) {
    const others = owners.map(shellWord).join(', ') || 'none'
    throw new Error(`there are no schedules of ${shellWord(owner)}. The store has: ${others}`)
  }
  const sent = await new Schedules(owner, { backend }).runNow(name)
  print(sent, options, () => `Sent ${shellWord(sent.id)}. The slots of the schedule stay as they are.`)
}

/**
 * The subcommands for schedules: `schedules` lists them, and `run-now`, `pause-schedule` and `resume-schedule` act on
 * one.
 */
import type { Command } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import { ago, when } from '../../diagnosis/words.ts'
import type { Backend } from '../../index.ts'
import { type ListedSchedule, Schedules } from '../../workflow/index.ts'
import { verb } from '../arguments.ts'
import { cut, type OutputOptions, print, table } from '../output.ts'
import { onBackend } from '../store.ts'

const HEAD = ['SCHEDULES', 'NAME', 'WHEN', 'TO', 'LAST', 'NEXT', '']

type Listed = ListedSchedule & { readonly schedules: string }

type Change = (schedules: Schedules, name: string, options: OutputOptions) => Promise<void>

const CHANGES: readonly (readonly [verb: string, summary: string, change: Change])[] = [
  ['run-now', 'send the message of a schedule now', runNow],
  ['pause-schedule', 'pause a schedule; the pause survives deploys', pause],
  ['resume-schedule', 'resume a paused schedule from its next occurrence', resume],
]

export function addSchedules(program: Command): void {
  verb(program, 'schedules', 'show each schedule with its last and its next occurrence').action((url, options) =>
    onBackend(url, (backend) => schedules(backend, options)),
  )
  for (const [word, summary, change] of CHANGES)
    verb(program, word, summary)
      .argument('<schedules>', 'the name that was passed to new Schedules')
      .argument('<name>')
      .action((url, owner, name, options) =>
        onBackend(url, async (backend) => change(await schedulesOf(backend, owner), name, options)),
      )
}

async function schedules(backend: Backend, options: OutputOptions): Promise<void> {
  const found: Listed[] = []
  for (const name of await Schedules.names(backend))
    for (const schedule of await new Schedules(name, { backend }).list()) found.push({ schedules: name, ...schedule })
  const asJson = found.map((each) => (Number.isFinite(each.nextAt) ? each : { ...each, nextAt: null }))
  print(asJson, options, () => (found.length === 0 ? 'No schedules.' : table(HEAD, found.map(rowOf))))
}

function rowOf(schedule: Listed): string[] {
  const { schedules, name, queue, options, lastAt = 0, manual, nextAt, pausedAt } = schedule
  const last = lastAt || manual ? ago(Math.max(lastAt, manual?.at ?? 0)) : '-'
  const next = pausedAt === undefined && Number.isFinite(nextAt) ? when(nextAt) : '-'
  return [shellWord(schedules), shellWord(name), timingOf(options), shellWord(queue), last, next, noteOf(schedule)]
}

function timingOf({ cron, timeZone = 'UTC', everyMs, startAt, endAt }: Listed['options']): string {
  const bound = (word: string, at?: number): string =>
    at === undefined ? '' : ` ${word} ${new Date(at).toJSON() ?? at}`
  return (
    (cron === undefined ? `every ${everyMs} ms` : `${cron} ${timeZone}`) +
    bound('from', startAt) +
    bound('until', endAt)
  )
}

function noteOf({ nextAt, lastError, pausedAt, skipsFor, hasNoWorker }: Listed): string {
  if (!Number.isFinite(nextAt)) return 'ended'
  if (pausedAt !== undefined) return `paused ${ago(pausedAt)}`
  if (hasNoWorker) return 'no worker sends it'
  if (lastError !== undefined) return `last error: ${cut(lastError)}`
  if (nextAt < Date.now()) return 'overdue'
  return skipsFor ? `skips its occurrences until ${shellWord(skipsFor.id)} has ended` : ''
}

async function schedulesOf(backend: Backend, owner: string): Promise<Schedules> {
  const owners = await Schedules.names(backend)
  if (!owners.includes(owner)) {
    const others = owners.map(shellWord).join(', ') || 'none'
    throw new Error(`there are no schedules of ${shellWord(owner)}. The store has: ${others}`)
  }
  return new Schedules(owner, { backend })
}

async function pause(schedules: Schedules, name: string, options: OutputOptions): Promise<void> {
  await schedules.pause(name)
  print(
    { paused: true },
    options,
    () => `Paused ${shellWord(name)}. It skips every occurrence until you run resume-schedule.`,
  )
}

async function resume(schedules: Schedules, name: string, options: OutputOptions): Promise<void> {
  await schedules.resume(name)
  print({ paused: false }, options, () => `Resumed ${shellWord(name)}. It continues with its next occurrence.`)
}

async function runNow(schedules: Schedules, name: string, options: OutputOptions): Promise<void> {
  const sent = await schedules.runNow(name)
  print(sent, options, () => `Sent ${shellWord(sent.id)}. The regular occurrences of the schedule are not affected.`)
}

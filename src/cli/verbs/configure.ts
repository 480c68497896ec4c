/**
 * The subcommand `configure`: shows or changes the shared settings of a queue, or the limits of a workflow. A change
 * applies to all processes.
 */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { TURNS } from '../../contract/reserved/names.ts'
import { onDriver, onWorkflow } from '../../diagnosis/open.ts'
import type { Backend, SettingChanges } from '../../index.ts'
import { verb, YES } from '../arguments.ts'
import { mayGoOn } from '../confirm.ts'
import { type OutputOptions, print, table } from '../output.ts'
import { type OpenedQueue, onMessageOrRun } from '../store.ts'
import { exactOperand, milliseconds, wholeNumber } from '../values.ts'

/** The value that removes a limit. It stands in for `null`, which commander cannot pass through as an option value. */
export const NONE = 'none'
const LASTS = 'This change survives restarts, until a deploy changes the same setting in the code.'

export type Limit = number | typeof NONE

interface ConfigureOptions extends OutputOptions {
  readonly maxDeliveries?: number
  readonly maxLength?: Limit
  readonly maxBytes?: Limit
  readonly maxClaimed?: Limit
  readonly maxRunning?: Limit
  readonly whenFull?: string
  readonly perKey?: Limit
  readonly maxKeyLength?: Limit
  readonly history?: Limit
  readonly maxHistory?: number
  readonly maxHistoryBytes?: Limit
  readonly keepDead?: Limit
  readonly maxDead?: Limit
  readonly yes?: true
  readonly rate?: { readonly limit: number; readonly perMs: number } | typeof NONE
}

export function addConfigure(program: Command): void {
  verb(program, 'configure', 'show the settings of a queue, or change them')
    .argument('<queue>', 'a queue or a workflow')
    .argument('[json]', `any changes that queue.configure() takes: '{"retention":{"outcomesMs":60000}}'`)
    .option('--max-deliveries <number>', 'the attempts before a message becomes a dead letter', wholeNumber(1))
    .option('--max-length <number|none>', 'the maximum number of messages in the queue', limit)
    .option('--max-bytes <number|none>', 'the maximum size of the queue in bytes', limit)
    .addOption(new Option('--when-full <policy>', 'what a full queue does').choices(['reject', 'dropOldest']))
    .option('--max-claimed <number|none>', 'the maximum number of claimed messages, across all processes', limit)
    .option('--max-running <number|none>', 'the maximum number of concurrent runs of a workflow', limit)
    .option('--per-key <number|none>', 'the maximum number of claimed messages per key', limit)
    .option('--max-key-length <number|none>', 'the maximum number of messages of one key', limit)
    .option('--rate <number/time|none>', 'the rate limit for starting messages, such as 100/s, 5/10min', rate)
    .option('--history <time|none>', 'how long to keep finished messages; none deletes them', time)
    .option('--max-history <number>', 'the maximum number of finished messages to keep', wholeNumber(1))
    .option('--max-history-bytes <number|none>', 'the maximum total size of the finished messages to keep', limit)
    .option('--keep-dead <time|none>', 'how long to keep dead letters; none keeps them for ever', time)
    .option('--max-dead <number|none>', 'the maximum number of dead letters to keep', (text) =>
      text === '0' ? 0 : limit(text),
    )
    .option(...YES)
    .action((url, name, json, options) =>
      onMessageOrRun(
        url,
        name,
        undefined,
        (opened) => configure(settingsOf(opened), json, options),
        (backend, workflow) => configure(limitsOf(backend, workflow), json, options),
      ),
    )
}

export function limit(text: string): Limit {
  if (text === NONE) return NONE
  if (!/^[1-9]\d{0,14}$/.test(text)) throw new InvalidArgumentError('It must be a whole number from 1, or none.')
  return Number(text)
}

function time(text: string): Limit {
  return text === NONE ? NONE : milliseconds(text)
}

function rate(text: string): ConfigureOptions['rate'] {
  if (text === NONE) return NONE
  const [, starts, span] = /^(\d+)\/(.+)$/.exec(text) ?? []
  if (!span) throw new InvalidArgumentError('Write 100/s, 5/10min, or none.')
  return { limit: Number(starts), perMs: milliseconds(/^\d/.test(span) ? span : `1${span}`) }
}

/** The queue or workflow whose settings are shown or changed. */
interface Target {
  readonly name: Readonly<Record<string, string>>
  read(): Promise<object>
  change(changes: Group): Promise<void>
  /** Describes the data that the changes would delete, if any, for the confirmation prompt. */
  lossBy?(changes: Group): Promise<string | undefined>
}

function settingsOf({ backend, queue }: OpenedQueue): Target {
  return {
    name: { queue: queue.name },
    async read() {
      const { overrides: _, ...settings } = await onDriver(backend, queue.name, (driver) => driver.settings({}))
      return settings
    },
    change: (changes) => queue.configure(changes as SettingChanges<unknown>),
    lossBy: (changes) => lossOfLetters(queue, changes as SettingChanges<unknown>),
  }
}

async function lossOfLetters(
  queue: OpenedQueue['queue'],
  { retention }: SettingChanges<unknown>,
): Promise<string | undefined> {
  const { dead } = await queue.stats()
  const excess = dead - (retention?.maxDead ?? dead)
  if (dead > 0 && typeof retention?.deadMs === 'number') return `delete up to ${dead} of the dead letters`
  return excess > 0 ? `delete ${excess} of the ${dead} dead letters` : undefined
}

function limitsOf(backend: Backend, workflow: string): Target {
  return {
    name: { workflow },
    async read() {
      const { perKey, rate, limits } = await onDriver(backend, TURNS + workflow, (driver) => driver.settings({}))
      return { perKey: { concurrency: perKey?.concurrency ?? null }, rate, limits: { maxRunning: limits.maxClaimed } }
    },
    change: (changes) => onWorkflow(backend, workflow, (opened) => opened.configure(changes)),
  }
}

async function configure(target: Target, json: string | undefined, options: ConfigureOptions): Promise<void> {
  const before = await target.read()
  const given = json === undefined ? {} : exactOperand(json)
  if (!isGroup(given)) throw new Error('the changes must be a JSON object')
  if ('codec' in given) throw new Error('the command cannot change the codec. Call queue.configure() in a program')
  const changes = merged(given, changesOf(options))
  const isChanging = Object.keys(changes).length > 0
  const loss = await target.lossBy?.(changes)
  if (loss && !(await mayGoOn(loss, options))) return
  if (isChanging) await target.change(changes)
  const settings = isChanging ? await target.read() : before
  print({ ...target.name, settings }, options, () => {
    const old = new Map(fieldsOf(before))
    const rows = fieldsOf(settings).map(([name, value]) => {
      const was = old.get(name) ?? NONE
      const isLifted = value === NONE && !old.has(name)
      return [name, value, isLifted ? 'was set' : was === value ? '' : `was ${was}`]
    })
    const isChanged = rows.some(([, , change]) => change)
    return table(['SETTING', 'VALUE', ''], rows) + (isChanged ? `\n\n${LASTS}` : '')
  })
}

function changesOf({ maxDeliveries, maxLength, maxBytes, maxClaimed, whenFull, rate, ...others }: ConfigureOptions) {
  return {
    maxDeliveries,
    limits: ifGiven({ maxLength, maxBytes, maxClaimed, maxRunning: others.maxRunning, whenFull }),
    retention: ifGiven({ deadMs: others.keepDead, maxDead: others.maxDead }),
    perKey: perKeyOf(others),
    rate,
    history: historyOf(others),
  }
}

function perKeyOf({ perKey: concurrency, maxKeyLength: maxLength }: ConfigureOptions): Group | typeof NONE | undefined {
  if (concurrency !== NONE) return (concurrency ?? maxLength) === undefined ? undefined : { concurrency, maxLength }
  if (typeof maxLength === 'number') throw new Error('--max-key-length needs keys, but --per-key none turns them off')
  return NONE
}

function historyOf(options: ConfigureOptions): Group | typeof NONE | undefined {
  const { history: keepMs, maxHistory: maxMessages, maxHistoryBytes: maxBytes } = options
  if (keepMs !== NONE) return ifGiven({ keepMs, maxMessages, maxBytes })
  const flag = maxMessages !== undefined ? '--max-history' : typeof maxBytes === 'number' && '--max-history-bytes'
  if (flag) throw new Error(`${flag} needs a history, but --history none turns it off`)
  return NONE
}

function ifGiven(group: Group): Group | undefined {
  return Object.values(group).some((value) => value !== undefined) ? group : undefined
}

type Group = Readonly<Record<string, unknown>>

function isGroup(value: unknown): value is Group {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The flags take priority over the JSON, field by field. */
function merged(json: Group, flags: Group): Group {
  const fields = Object.entries(flags).flatMap(([name, value]) => {
    if (isGroup(value)) return [[name, merged(isGroup(json[name]) ? json[name] : {}, value)]]
    return value === undefined ? [] : [[name, value === NONE ? null : value]]
  })
  return { ...json, ...Object.fromEntries(fields) }
}

/** Flattens nested settings into table rows, such as `['limits.maxLength', 'none']`. */
function fieldsOf(group: object, prefix = ''): [string, string][] {
  return Object.entries(group).flatMap(([name, value]) =>
    isGroup(value) ? fieldsOf(value, `${prefix}${name}.`) : [[prefix + name, String(value ?? NONE)]],
  )
}

/**
 * The subcommand `key-limits`: lists the keys that override the per-key defaults, and shows or changes the limits of
 * one key.
 */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import { onWorkflow } from '../../diagnosis/open.ts'
import type { KeyLimits, KeyLimitsEntry, Queue } from '../../index.ts'
import { verb } from '../arguments.ts'
import { type OutputOptions, print, printListing, table } from '../output.ts'
import { onMessageOrRun } from '../store.ts'
import { wholeNumber } from '../values.ts'
import { type Limit, limit, NONE } from './configure.ts'

const HEAD = ['KEY', 'CONCURRENCY', 'RATE', 'RATE LIMITS']

/** The queue or workflow whose key limits are shown or changed. */
type Target = Pick<Queue, 'setKeyLimits' | 'keyLimits' | 'listKeyLimits'>

type NamedLimit = readonly [name: string, limit: Limit]

interface KeyLimitsOptions extends OutputOptions {
  readonly key?: string
  readonly concurrency?: Limit
  readonly rate?: Limit
  readonly rateLimit?: readonly NamedLimit[]
  readonly clear?: true
  readonly limit: number
}

export function addKeyLimits(program: Command): void {
  verb(program, 'key-limits', 'show or change the limits of individual keys')
    .argument('<queue>', 'a queue or a workflow')
    .option('--key <key>', 'the key to show or to change')
    .option('--concurrency <number|none>', 'replaces perKey.concurrency for this key', limit)
    .option('--rate <number|none>', 'replaces rate.limit for this key; perMs stays', limit)
    .option('--rate-limit <name=number|none>', 'replaces the limit of a rateLimit: api=100', namedLimit)
    .addOption(new Option('--clear', 'delete all limits of this key').conflicts(['concurrency', 'rate', 'rateLimit']))
    .option('--limit <number>', 'the maximum number of keys to list', wholeNumber(1), 100)
    .action((url, name, options) =>
      onMessageOrRun(
        url,
        name,
        undefined,
        ({ queue }) => run(queue, options),
        (backend, workflow) => onWorkflow(backend, workflow, (opened) => run(opened, options)),
      ),
    )
}

function namedLimit(text: string, earlier: readonly NamedLimit[] = []): NamedLimit[] {
  const [, name, number = ''] = /^(.+)=(.*)$/s.exec(text) ?? []
  if (!name) throw new InvalidArgumentError('Write the name of the rateLimit and its number, as in api=100.')
  if (/=(\d+|none)[,;\s]/.test(name))
    throw new InvalidArgumentError('Repeat the flag for each limit: --rate-limit api=100 --rate-limit mail=5.')
  return [...earlier, [name, limit(number)]]
}

async function run(target: Target, options: KeyLimitsOptions): Promise<void> {
  const { key, concurrency, rate, rateLimit, clear } = options
  const isChanging = (concurrency ?? rate ?? rateLimit ?? clear) !== undefined
  if (key === undefined) {
    if (isChanging) throw new Error('name the key with --key. To change the limits of all keys, use configure')
    return printListing(target.listKeyLimits(), options, { head: HEAD, rowOf, none: 'No key has limits of its own.' })
  }
  if (isChanging)
    await target.setKeyLimits(key, clear ? null : withChanges((await target.keyLimits(key)) ?? {}, options))
  const limits = (await target.keyLimits(key)) ?? null
  print({ key, limits }, options, () =>
    limits ? table(HEAD, [rowOf({ key, limits })]) : `Key ${shellWord(key)} has no limits of its own.`,
  )
}

/** Applies the flags to a key's current limits. A limit without a flag keeps its value. */
function withChanges(old: KeyLimits, options: KeyLimitsOptions): KeyLimits {
  const { concurrency = old.concurrency ?? NONE, rate = old.rate?.limit ?? NONE, rateLimit = [] } = options
  const named = Object.entries({ ...old.rateLimits, ...Object.fromEntries(rateLimit) })
  return {
    ...(concurrency !== NONE && { concurrency }),
    ...(rate !== NONE && { rate: { limit: rate } }),
    rateLimits: Object.fromEntries(named.filter((entry): entry is [string, number] => entry[1] !== NONE)),
  }
}

function rowOf({ key, limits: { concurrency, rate, rateLimits = {} } }: KeyLimitsEntry): (string | number)[] {
  const named = Object.entries(rateLimits).map(([name, number]) => `${shellWord(name)}=${number}`)
  return [shellWord(key), concurrency ?? '-', rate?.limit ?? '-', named.join(' ') || '-']
}

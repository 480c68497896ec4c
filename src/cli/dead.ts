import type { DeadLetter, Queue } from '../index.js'
import { isConfirmed } from './confirm.js'
import { ago, type OutputOptions, print, printable, table } from './output.js'

interface DeadOptions extends OutputOptions {
  readonly error?: string
  readonly id?: string
  readonly requeue?: true
  readonly purge?: true
  readonly yes?: true
}

/** The dead letters that died of the same error. */
interface Group {
  readonly error: string
  readonly count: number
  /** The newest dead letter of the group. */
  readonly id: string
  readonly deadAt: number
}

interface Found {
  readonly queue: string
  readonly count: number
  readonly groups: readonly Group[]
  /** The one that `--id` names. */
  readonly letter?: Pick<DeadLetter<unknown>, 'payload' | 'attempts' | 'errors'>
}

/** Prints the selected dead letters by error. With `--requeue` or `--purge`, it then requeues or deletes them. */
export async function dead(queue: Queue, options: DeadOptions): Promise<void> {
  const { error = '', id, requeue, purge, yes } = options
  const fits = (letter: DeadLetter<unknown>) => letter.reason.includes(error) && (id ?? letter.id) === letter.id
  const found = await find(queue, fits, id)
  const { count } = found
  const verb = requeue ? 'requeue' : 'purge'
  const isActing = count > 0 && (requeue || purge)
  if (count === 0 && id !== undefined) process.exitCode = 1
  // JSON output is one document, so it is printed once, with the result.
  if (!isActing || !options.json) print(found, options, () => textOf(found, id))
  if (!isActing) return
  if (!yes && !(await isConfirmed(`${verb} ${count} of the dead letters of ${printable(queue.name)}`))) {
    process.exitCode = 1
    return
  }
  const changed = await queue.deadLetters[`${verb}All`](fits)
  print({ ...found, [`${verb}d`]: changed }, options, () => `\n${changed} ${verb}d.`)
}

/** The largest group comes first. */
async function find(queue: Queue, fits: (letter: DeadLetter<unknown>) => boolean, id?: string): Promise<Found> {
  const groups = new Map<string, Group>()
  let count = 0
  let letter: Found['letter']
  for await (const each of queue.deadLetters) {
    if (!fits(each)) continue
    const [error = ''] = each.reason.split('\n', 1)
    groups.set(error, { error, count: (groups.get(error)?.count ?? 0) + 1, id: each.id, deadAt: each.deadAt })
    count += 1
    if (id !== undefined) letter = { payload: each.payload, attempts: each.attempts, errors: each.errors }
  }
  const sorted = [...groups.values()].sort((a, b) => b.count - a.count)
  return { queue: queue.name, count, groups: sorted, ...(letter && { letter }) }
}

function textOf({ count, groups, letter }: Found, id?: string): string {
  if (count === 0) return id === undefined ? 'No dead letters.' : `${id} is not among the dead letters.`
  const rows = groups.map((group) => [group.count, ago(group.deadAt), group.id, group.error])
  const list = `Dead letters: ${count}\n\n${table(['COUNT', 'LAST', 'LAST ID', 'ERROR'], rows)}`
  if (!letter) return list
  const payload = printable(JSON.stringify(letter.payload))
  const errors = letter.errors.map((error) => `\n  ${printable(error)}`).join('')
  return `${list}\n\nPayload: ${payload}\nErrors, oldest first:${errors}`
}

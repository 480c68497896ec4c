import { setTimeout as sleep } from 'node:timers/promises'
import { holdsRecords, SCHEDULES, WORKFLOW } from '../contract/names.js'
import { shellWord } from '../contract/safe-text.js'
import { onDriver } from '../diagnosis/open.js'
import type { Backend, QueueStats, SharedSettings } from '../index.js'
import { duration, type OutputOptions, print, table } from './output.js'

const REFRESH_MS = 1_000
const QUEUES_AT_ONCE = 100
/** Moves the cursor to the top left corner, and clears the screen below it. */
const CLEAR = '\x1b[H\x1b[J'

interface Status extends QueueStats {
  readonly queue: string
  readonly settings: SharedSettings
}

/** Prints the numbers of all queues, once or again and again. */
export async function status(backend: Backend, options: OutputOptions & { readonly watch?: true }): Promise<void> {
  do {
    const names = await backend.queues()
    const found = await statusOf(
      backend,
      names.filter((name) => !holdsRecords(name)),
    )
    if (options.watch && process.stdout.isTTY) process.stdout.write(CLEAR)
    print(found, options, () =>
      [found.length === 0 ? 'The store has no queues.' : tableOf(found), ...othersIn(names)].join('\n\n'),
    )
    if (options.watch) await sleep(REFRESH_MS)
  } while (options.watch)
}

/** Reads the numbers from the drivers, because a `Queue` would need the codec of each queue. */
async function statusOf(backend: Backend, names: readonly string[]): Promise<Status[]> {
  const read = async (queue: string) => {
    const [stats, settings] = await onDriver(backend, queue, (driver) =>
      Promise.all([driver.stats(), driver.settings({})]),
    )
    return { queue, ...stats, settings }
  }
  const found: Status[] = []
  for (let at = 0; at < names.length; at += QUEUES_AT_ONCE)
    found.push(...(await Promise.all(names.slice(at, at + QUEUES_AT_ONCE).map(read))))
  return found
}

function tableOf(found: readonly Status[]): string {
  const head = ['QUEUE', 'READY', 'OLDEST', 'CLAIMED', 'DELAYED', 'DEAD', '']
  const rows = found.map(({ queue, ready, oldestReadyAgeMs, claimed, delayed, dead, paused, limited }) => {
    const held = paused ? 'paused' : limited > 0 ? `limits hold ${limited} back` : ''
    return [shellWord(queue), ready, ready > 0 ? duration(oldestReadyAgeMs) : '-', claimed, delayed, dead, held]
  })
  return table(head, rows)
}

/** The records of workflows and schedules are no messages that wait, so they get no numbers. */
function othersIn(names: readonly string[]): string[] {
  const line = (title: string, prefix: string, verb: string) => {
    const found = names.filter((name) => name.startsWith(prefix)).map((name) => shellWord(name.slice(prefix.length)))
    return found.length > 0 ? [`${title}: ${found.join(', ')}. The verb ${verb} shows them.`] : []
  }
  return [...line('Workflows', WORKFLOW, 'runs'), ...line('Schedules', SCHEDULES, 'schedules')]
}

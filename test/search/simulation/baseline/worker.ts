/** The program of one worker, in both styles. */
import { batch, batchSignal, flatMapPayload, mapPayload, mergeMap, pipe, type Queue, run, runWorker } from 'millrace'
import { sleep } from '../../workload/actor.ts'
import type { Row } from '../../workload/readme-programs.ts'
import { HOUR, MINUTE } from '../units.ts'
import { world } from '../world.ts'
import type { Target } from './service.ts'
import type { Targets } from './targets.ts'

const CRON_MS = 5 * MINUTE

const SINKS = {
  // Reports would only cost processor time.
  runWorker: (flow, signal) =>
    runWorker(flow, { signal, handleSignals: false, publishReports: false, reportEveryMs: HOUR }),
  // Each failure counts an attempt, and the backoff doubles from a second to five minutes, as in other queues.
  plain: (flow, signal) => run(flow, { signal, drainMs: 5_000, graceMs: 2_000 }),
}

export type Style = keyof typeof SINKS

export async function work(style: Style, queue: Queue<number>, targets: Targets, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await SINKS[style](flowOf(queue, targets), signal)
    // Only a cron job ends by itself.
    if (!signal.aborted) await sleep(CRON_MS - (world.elapsedMs % CRON_MS))
  }
}

function flowOf(queue: Queue<number>, targets: Targets) {
  const { ledger } = targets
  const { program, rows, lanes, timeoutMs } = ledger.service
  const step = { concurrency: lanes, timeoutMs }
  const source = queue.source(program === 'cron' ? { until: 'empty' } : {})
  const rowsOf = (of: number) => Array.from({ length: rows }, (_, index) => ({ of, index }))
  const finish = async (target: Target, all: Row<number>[], signal: AbortSignal) => {
    await targets.call(target, all[0], signal)
    for (const row of all) ledger.finish(row)
  }
  const handler = (target: Target) => mergeMap(({ payload, signal }) => finish(target, rowsOf(payload), signal), step)
  if (program === 'import')
    return pipe(
      source,
      flatMapPayload(rowsOf, { resumable: true }),
      mapPayload((row, { signal }) => targets.call('api', row, signal).then(() => row), step),
      batch({ size: 100, withinMs: 500 }),
      mergeMap(
        (all) =>
          finish(
            'database',
            all.map(({ payload }) => payload),
            batchSignal(all),
          ),
        { concurrency: 2, timeoutMs },
      ),
    )
  if (program !== 'pipeline') return pipe(source, handler('api'))
  const stage = mapPayload(
    (of: number, { signal }) => targets.call('api', { of, index: 0 }, signal).then(() => of),
    step,
  )
  return pipe(source, stage, handler('database'))
}

/** The program of one worker: a pipeline whose steps call the simulated services. */
import {
  adaptive,
  batch,
  type Delivery,
  mapBatch,
  mapPayload,
  mergeMap,
  pipe,
  type Queue,
  rateLimit,
  run,
  runWorker,
} from 'millrace'
import type { Observable } from 'rxjs'
import type { Scenario } from './scenario.ts'

const BATCH_SIZE = 4

export type Payload = 'good' | 'bad' | 'of-troubled-tenant'
export type Rule = 'adaptive' | number
export type Sink = 'run' | 'runWorker'

export interface Request {
  readonly payload: Payload
  readonly isSecond?: boolean
  /** Its work, relative to that of a usual call. */
  readonly size?: number
  readonly signal?: AbortSignal | undefined
}

export interface Program {
  readonly scenario: Scenario
  readonly rule: Rule
  readonly sink: Sink
  call(request: Request): Promise<Payload>
}

export function startWorker(queue: Queue<Payload>, program: Program, signal: AbortSignal): Promise<unknown> {
  const { scenario, rule, sink } = program
  const { layout, callMs, capacity, share, max, timeoutMs } = scenario
  const step = { concurrency: rule === 'adaptive' ? adaptive({ max }) : rule, ...(timeoutMs && { timeoutMs }) }
  const options = {
    signal,
    drainMs: 10 * callMs,
    onFailure: nothing,
    ...(sink === 'runWorker' && { handleSignals: false }),
  }
  const handler = (delivery: Delivery<Payload>) =>
    program.call({ payload: delivery.payload, signal: timeoutMs ? delivery.signal : undefined })
  if (layout === 'work') return queue[sink === 'run' ? 'work' : sink](handler, { ...step, ...options })

  const source = queue.source()
  const stage = mapPayload((_: Payload, delivery) => handler(delivery), step)
  const secondStage = mapPayload((payload: Payload) => program.call({ payload, isSecond: true }), step)
  const batchStage = mapBatch(async (payloads: readonly Payload[]) => {
    await program.call({ payload: 'good', size: 0.5 + payloads.length / BATCH_SIZE / 2 })
    return payloads
  }, step)
  const limit = rateLimit<Payload>({ limit: Math.ceil(4 * capacity * share), perMs: 4 * callMs })
  const ack = mergeMap(nothing, 8)
  const flows: Record<typeof layout, () => Observable<unknown>> = {
    handler: () => pipe(source, mergeMap(handler, step)),
    stage: () => pipe(source, stage, ack),
    'two-stages': () => pipe(source, stage, secondStage, ack),
    'rate-limit': () => pipe(source, limit, mergeMap(handler, step)),
    'slow-handler': () =>
      pipe(
        source,
        stage,
        mergeMap(() => wait(callMs), Math.ceil(capacity * share)),
      ),
    batches: () => pipe(source, batch({ size: BATCH_SIZE, withinMs: callMs }), batchStage, ack),
  }
  return { run, runWorker }[sink](flows[layout](), options)
}

export function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

export function nothing(): void {}

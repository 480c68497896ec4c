/**
 * Plays a pipeline, changes it as its report advises, and plays it again. It must then ack more messages in the same time.
 *
 *   scenario.ts  draws the pipeline and its troubles
 *   pipeline.ts  builds its operators, which call a service.ts
 *   remedies.ts  applies the advice
 */
import { drawReport, type FlowReport, Queue, run } from 'millrace'
import { Random } from '../../../support/random.ts'
import { Link, RELIABLE, simulatedStore } from '../network.ts'
import type { Played, Trial } from '../play.ts'
import { Process, world } from '../world.ts'
import { pipelineOf, settingsOf } from './pipeline.ts'
import { applyAdvice } from './remedies.ts'
import type { AdviceScenario } from './scenario.ts'

/** The first report after this time gives the advice, and the acks count from here. */
const WARM_UP_MS = 5_000
const END_MS = 25_000
/** A smaller difference counts as none, because a few messages end just inside or outside the measured time. */
const NOISE = { share: 0.02, messages: 2 }

interface Measured {
  readonly report: Required<FlowReport>
  readonly acks: { readonly at: number; readonly key: string }[]
}

export async function playAdvice(scenario: AdviceScenario): Promise<Played> {
  const before = await measure(scenario, { needsAdvice: true })
  const { change, remedy, key } = before.report.bottleneck
  const linesOf = (...plays: Measured[]) => [JSON.stringify(scenario), ...plays.map(({ report }) => drawReport(report))]
  if (!change)
    return {
      violations: [],
      counts: { [remedy ? 'that need no change' : 'with facts only']: 1 },
      lines: () => linesOf(before),
    }
  const after = await follow(scenario, before.report)
  // The remedy for a blocking key is meant for the other keys, at the cost of that key.
  const countFrom = (ms: number) =>
    [before, after].map(({ acks }) => acks.filter((ack) => ack.at > ms && ack.key !== key).length)
  const [from, to] = countFrom(WARM_UP_MS)
  const measured = effectOf([from, to])
  // The changed pipeline may have finished the same work during its warm-up.
  const effect = measured === 'lowered' && effectOf(countFrom(0)) !== 'lowered' ? 'kept' : measured
  const detail = `${change.kind} has taken the acks from ${from} to ${to}`
  return {
    violations: effect === 'lowered' ? [{ rule: 'no remedy lowers the useful rate', detail }] : [],
    counts: { 'with advice': 1 },
    trial: { remedy: change.kind, effect, ratio: Number(to) / Number(from) },
    lines: () => [...linesOf(before, after), detail],
  }
}

function effectOf([from = 0, to = 0]: readonly (number | undefined)[]): Trial['effect'] {
  if (Math.abs(to - from) <= Math.max(NOISE.messages, NOISE.share * from)) return 'kept'
  return to > from ? 'raised' : 'lowered'
}

/** One remedy says to halve the lanes until the timeouts end. All others are applied once. */
async function follow(scenario: AdviceScenario, advice: Required<FlowReport>): Promise<Measured> {
  const changed = applyAdvice(scenario, advice)
  const after = await measure(changed, { needsAdvice: false })
  const { steps, details } = after.report
  const { change } = advice.bottleneck
  const timesOut = (index: number) => Number(details[index]?.timedOut) > 0 && Number(steps[index]?.lanes) > 1
  return change?.kind === 'fewer-lanes' && change.steps.some(timesOut) ? follow(changed, advice) : after
}

/** The worker never stops: the next play drops its timers. */
async function measure(
  scenario: AdviceScenario,
  { needsAdvice }: { readonly needsAdvice: boolean },
): Promise<Measured> {
  world.reset()
  const { seed, latencyMs } = scenario
  const store = simulatedStore()
  const worker = new Process('worker', seed)
  const linkOf = (process: Process, ms: number) =>
    new Link(process, store, { ...RELIABLE, latencyMs: ms }, new Random(seed))
  const options = { ...settingsOf(scenario), onWarning: () => {} }
  const acks: Measured['acks'] = []
  let report: FlowReport | undefined
  const onReport = (each: FlowReport): void => {
    if (world.elapsedMs - each.ms >= WARM_UP_MS) report ??= each
  }
  world.after(
    0,
    world.outside,
    () =>
      void produce(new Queue('queue', { ...options, backend: linkOf(world.outside, 0) }), scenario, () => acks.length),
  )
  world.after(1, worker, () => {
    const source = new Queue<number>('queue', { ...options, backend: linkOf(worker, latencyMs) }).source()
    source.events.subscribe((event) => {
      if (event.type === 'settled' && event.as === 'acked')
        acks.push({ at: world.elapsedMs, key: keyOf(Number(event.id), scenario) })
    })
    void run(pipelineOf(scenario)(source), { onReport, isolateKeys: scenario.isolateKeys ?? false })
  })
  await world.play(() => world.elapsedMs > END_MS || (needsAdvice && report !== undefined && !report.bottleneck.change))
  return { report: report as Required<FlowReport>, acks }
}

async function produce(queue: Queue<number>, scenario: AdviceScenario, ackedSoFar: () => number): Promise<void> {
  const { backlog, arrivalsPerSecond, queueLimit } = scenario
  let count = 0
  const entryOf = (n: number) => ({ id: String(n), payload: n, key: keyOf(n, scenario) })
  const add = (length: number) => queue.enqueueAll(Array.from({ length }, () => entryOf(count++)))
  if (queueLimit?.kind === 'pause') await queue.pause()
  await add(backlog)
  // A quicker pipeline must not use up its backlog before the measured time.
  const refill = () => add(Math.max(arrivalsPerSecond, backlog + ackedSoFar() - count))
  if (backlog > 0) setInterval(() => void refill(), 1_000)
  else setInterval(() => void add(1), Math.round(1_000 / arrivalsPerSecond))
}

function keyOf(n: number, { keys }: AdviceScenario): string {
  return `key${n % keys}`
}

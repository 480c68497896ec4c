/** What must hold for each stop, and for the work behind a handler. */
import { missing } from '../../workload/pipelines/model.ts'
import { type Handler, handlersIn, isFork, type Pipeline, type Steps } from '../../workload/pipelines/pipeline.ts'
import { type Life, type Rule, warningOf } from './facts.ts'
import { stopBoundMs } from './worker.ts'

/** With these stops the program itself walks away from the flow. It gets no more results, and no promise for the end of the stop. */
const LEAVING: readonly Pipeline['stop'][] = ['break', 'unsubscribe', 'stream signal', 'writer fails']

export const STOP_RULES: Readonly<Record<string, Rule>> = {
  *'no claim after a stop'({ workers }) {
    for (const { name, entries, stopping } of workers) {
      const claims = entries.filter((entry) => entry.type === 'claiming')
      // A claim whose answer was lost is sent again, to learn what it has granted.
      const isNew = (claim: (typeof claims)[number]): boolean =>
        claims.find(({ queue, token }) => queue === claim.queue && token === claim.token) === claim
      const late = stopping && claims.find((claim) => claim.at > stopping.at && isNew(claim))
      if (late) yield `${name} stopped at ${stopping.at}, and claimed at ${late.at}`
    }
  },

  *'a stop ends in time'({ workers, scenario }) {
    // Only the program decides how long its own body takes.
    if (!['run', 'collect', 'subscriber'].includes(scenario.pipeline.way)) return
    for (const { name, stopping, ended, isSound } of workers)
      if (isSound && stopping && ended && ended.at - stopping.at > stopBoundMs(scenario))
        yield `${name} stopped from ${stopping.at} to ${ended.at}`
  },

  *'a stop leaves no claim'({ workers, scenario: { pipeline }, hasHung }) {
    const awaitsStop = ['run', 'collect', 'forEach', 'loop'].includes(pipeline.way)
    for (const { name, entries, claims, ended, isSound } of workers) {
      const end = awaitsStop ? ended : entries.find(({ type }) => type === 'gone')
      // Behind a call that hangs, a claim may have ended with its lease.
      const left = claims.find(({ settled }) => (settled ? end && settled.index > end.index : !hasHung))
      if (isSound && end && left) yield `${name} still held ${left.name} at ${end.at}`
    }
  },

  *'no call begins after the end'({ workers, scenario: { pipeline } }) {
    if (!['run', 'collect', 'forEach', 'loop'].includes(pipeline.way)) return
    for (const { name, entries, ended } of workers) {
      const late = ended && entries.find(({ type, index }) => type === 'began' && index > ended.index)
      if (late) yield `${name} ended at ${ended.at}, and began a call at ${late.at}`
    }
  },

  *'nothing is lost behind a handler in silence'({ workers, scenario: { pipeline } }) {
    for (const worker of workers) {
      const isLeft = worker.stopping && LEAVING.includes(pipeline.stop)
      if (!worker.isSound || !worker.ended || isLeft || warningOf(worker, 'MILLRACE_RESULTS_CUT')) continue
      for (const { name: tail, behind } of tailsOf(pipeline)) {
        const lost = missing(ackedResults(worker, behind), savedBy(worker, tail))
        if (lost.length > 0) yield `${worker.name} has acked ${lost.join(', ')}, but ${tail} never got so far`
      }
    }
  },
}

/** A step that saves results, and the handlers whose results it gets. */
interface Tail {
  readonly name: string
  readonly behind: readonly Handler[]
}

function tailsIn(steps: Steps): Tail[] {
  return steps.flatMap((step) => {
    if (isFork(step)) return step.branches.flatMap(tailsIn)
    return step.kind === 'tail' ? [{ name: step.name, behind: handlersIn(steps) }] : []
  })
}

/** The body of a loop, a subscriber or a writer saves results too. */
function tailsOf({ steps, way, stop }: Pipeline): Tail[] {
  // The signal of a source ends the flow with an error, at which a stream of Node drops its buffers.
  const dropsBuffers = (way === 'Readable.from' || way === 'stream.pipeline') && stop === 'source signal'
  const hasBody = way !== 'run' && way !== 'collect' && !dropsBuffers
  return [...tailsIn(steps), ...(hasBody ? [{ name: 'body', behind: handlersIn(steps) }] : [])]
}

function ackedResults({ claims }: Life, handlers: readonly Handler[]): string[] {
  const calls = claims.flatMap(({ settled, finished }) => (settled?.as === 'ack' ? finished : []))
  return handlers.flatMap(({ name }) =>
    calls.filter((call) => call.startsWith(`${name} `)).map((call) => call.slice(name.length + 1)),
  )
}

function savedBy({ entries }: Life, tail: string): string[] {
  return entries.flatMap((entry) => (entry.type === 'saved' && entry.step === tail ? entry.payloads : []))
}

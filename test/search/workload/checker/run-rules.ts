/** Holds what the closures of a run have seen against its end and its stream. `../runs/script.ts` explains the trail. */
import { isDeepStrictEqual } from 'node:util'
import type { RunEvent } from 'millrace/workflow'
import { PLANNED } from '../runs/script.ts'
import type { Ledger, Rules, Ticked } from './ledger.ts'

export const RUN_RULES: Rules = {
  *'each run ends as its script says'(ledger) {
    if (ledger.notes('runs-forgotten').length === 0) return
    const ends = new Map(ledger.notes('run-ended').map(({ id, end }) => [id, end]))
    for (const { id, acts, mayBeCancelled } of ledger.notes('run-started')) {
      const end = ends.get(id)
      if (end?.state === 'done' || (end?.state === 'cancelled' && mayBeCancelled)) continue
      // Only an undo or a cancel keeps a retry from mending a failure.
      if (end?.state === 'failed' && end.reason.includes(PLANNED) && (mayBeCancelled || acts.includes('undo'))) continue
      yield `run ${id} ended with ${JSON.stringify(end)}`
    }
  },

  *'no closure sees a result that is later replaced'(ledger) {
    for (const { attempts, trail } of runsIn(ledger))
      for (const attempt of attempts)
        if (!beginsWith(trail, attempt.trail)) yield `${attempt.result} saw ${attempt.trail}, and not ${trail}`
  },

  *'no closure begins after its result was used'(ledger) {
    // A real process can freeze between its look at the lease and the first line of the closure.
    if (!ledger.facts.isExact) return
    for (const { attempts } of runsIn(ledger))
      for (const { id, result } of attempts) {
        const user = attempts.find(({ trail }) => trail.includes(result))
        if (user && attempts.some((other) => other.id === id && other.tick > user.tick)) yield id
      }
  },

  *'a stop costs a closure no attempt'(ledger) {
    if (!ledger.facts.isNetworkSound || ledger.notes('fault').length > 0) return
    for (const { name, id, attempt } of ledger.notes('attempted'))
      if (name !== 'flaky' && attempt > 1) yield `${id} had attempt ${attempt}`
  },

  *'a step begins again only after a failure and a retry'(ledger) {
    for (const [step, story] of storiesIn(ledger))
      if (
        !/^(began (failed|cancelled) (retried )+)*began (done|failed|cancelled) (retried )*$/.test(
          story.replace(/(first|last|again) /g, ''),
        )
      )
        yield `${step}: ${story}`
  },

  *'undos run unless their run is done'(ledger) {
    for (const { id, end, events, attempts, trail } of runsIn(ledger)) {
      const undone = new Set(attempts.filter(({ name }) => name === 'undo').map((each) => each.id))
      const named = trail.filter((each) => each.startsWith('undo '))
      // A restart drops the undos.
      const owed = events.some(({ type }) => type === 'run-restarted') ? 0 : named.length
      if (end.state === 'done' ? undone.size > 0 : undone.size < owed) yield `run ${id} had ${undone.size} undos`
    }
  },

  *'a run receives its values once and in order'(ledger) {
    for (const { id, trail } of runsIn(ledger)) {
      const got = trail.flatMap((each) => /^value (\d+)$/.exec(each)?.[1] ?? []).map(Number)
      const owed = ledger.notes('posted').filter(({ run, value }) => run === id && value < Math.max(...got))
      if (!rises(got) || owed.some(({ value }) => !got.includes(value))) yield `run ${id} got ${got}`
    }
  },

  *'the stream has the values of each attempt once and in order'(ledger) {
    for (const [step, story] of storiesIn(ledger))
      if (/(first|again) done|(?<!first) last|(first|last) first/.test(story)) yield `${step}: ${story}`
  },

  *'the numbers of a stream rise, and a late reader gets the same'(ledger) {
    for (const { id, events } of ledger.notes('run-ended')) {
      const early = ledger.notes('watched').find(({ run }) => run === id)?.events ?? []
      const late = sinceRestart(events)
      const shared = storedOf(early).filter(({ number }) => number >= (late[0]?.number ?? 0))
      const areRising = [early, events].every((each) => rises(storedOf(each).map(({ number }) => number)))
      if (!areRising || !beginsWith(late, shared) || late.at(-1)?.type !== 'run-ended') yield `run ${id}`
    }
  },

  *'nothing of a run is left after keepMs'(ledger) {
    for (const { leftIds } of ledger.notes('runs-forgotten')) yield* leftIds
  },
}

/** Each run with its attempts and its last trail: the result, or else the longest trail that a closure has seen. */
function* runsIn(
  ledger: Ledger,
): Generator<Ticked<'run-ended'> & { attempts: Ticked<'attempted'>[]; trail: string[] }> {
  for (const ended of ledger.notes('run-ended')) {
    const attempts = ledger.notes('attempted').filter(({ run }) => run === ended.id)
    const [longest = []] = attempts.map(({ trail }) => trail).sort((one, other) => other.length - one.length)
    yield { ...ended, attempts, trail: ended.end.state === 'done' ? ended.end.result : longest }
  }
}

/** The events of each step as words, such as `began first again first last done `. */
function storiesIn(ledger: Ledger): [step: string, story: string][] {
  return ledger.notes('run-ended').flatMap(({ id, events }) => {
    const stories = new Map<string, string>()
    for (const event of sinceRestart(events).filter(({ type }) => type !== 'run-ended'))
      for (const step of 'step' in event ? [`step ${event.step} of run ${id}`] : stories.keys())
        stories.set(step, `${stories.get(step) ?? ''}${wordFor(event)} `)
    return [...stories]
  })
}

function wordFor(event: RunEvent): unknown {
  if (event.type === 'value') return event.value
  if (event.type === 'step-ended') return event.state
  return event.type === 'attempt-ended' ? 'again' : event.type.split('-')[1]
}

/** The events before a restart may be deleted. */
function sinceRestart(events: readonly RunEvent[]): readonly RunEvent[] {
  return storedOf(events.slice(events.findLastIndex(({ type }) => type === 'run-restarted') + 1))
}

/** The progress of a map depends on when a watcher looks. */
function storedOf(events: readonly RunEvent[]): RunEvent[] {
  return events.filter(({ type }) => type !== 'progress')
}

function beginsWith<T>(whole: readonly T[], start: readonly T[]): boolean {
  return isDeepStrictEqual(whole.slice(0, start.length), start)
}

function rises(numbers: readonly number[]): boolean {
  return numbers.every((number, at) => at === 0 || number > (numbers[at - 1] as number))
}

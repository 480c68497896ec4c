/** The promises of a workflow to its application. The rules know a call by its place in the program, and never by its step's name. */
import type { RunStatus } from 'millrace/workflow'
import type { Violation } from '../../workload/checker/check.ts'
import { MIX_UP } from './app.ts'
import type { Entry, Job, Journal } from './journal.ts'
import { statementsIn } from './program.ts'
import type { ProgramScenario } from './scenario.ts'
import { misdirectedCalls } from './second-starts.ts'
import { PLANNED, placeIn, type Result } from './service.ts'
import { exceededLimits, lateTurns, overlappingParents } from './turn-rules.ts'

type Rule = (journal: Journal, scenario: ProgramScenario) => Iterable<string>

/** The faults that can cost a worker its leases. */
const CRASHES = ['kill', 'freeze', 'cut', 'lag']
const CRASHES_THAT_BLOCK = 4
const OWN_FAILURES = [PLANNED, MIX_UP, 'before its timeout', 'HandlerTimeoutError', 'was cancelled', 'AggregateError']

const RULES: Readonly<Record<string, Rule>> = {
  *'an effect that succeeded is never repeated under another id'(journal) {
    const reversals = journal.all('attempted').filter(({ reverses }) => reverses)
    for (const [first, second] of pairs(journal.all('succeeded'))) {
      if (first.place !== second.place || first.id === second.id) continue
      // A child run that has run its undos starts over, as a new run would.
      const pastLives = first.lives.filter((life) => !second.lives.includes(life))
      if (!reversals.some(({ lives }) => pastLives.includes(lives[0] as string)))
        yield `${first.place} succeeded as ${first.id} and as ${second.id}`
    }
  },

  *'no id serves two calls'(journal) {
    for (const [first, second] of pairs(journal.all('attempted')))
      if (first.id === second.id && first.place !== second.place)
        yield `${first.id} served ${first.place} and ${second.place}`
  },

  *'a result goes to the call that made it'(journal) {
    for (const { mixUp } of journal.all('attempted')) if (mixUp) yield mixUp
    for (const { status } of journal.all('ended')) if (reasonOf(status).includes(MIX_UP)) yield reasonOf(status)
  },

  *'a retry tries the failed call again'(journal) {
    for (const [first, second] of pairs(journal.all('ended'))) {
      const place = placeIn(reasonOf(first.status))
      if (!place || place !== placeIn(reasonOf(second.status)) || first.run !== second.run) continue
      const isTry = (each: Entry<'attempted'>): boolean =>
        each.at >= first.at && (each.place === place || 'reverses' in each)
      if (first.status.endedAt !== second.status.endedAt && !journal.all('attempted').some(isTry)) yield place
    }
  },

  *'a run that ends undone has reversed each effect'(journal, scenario) {
    const effects = journal.all('succeeded')
    for (const effect of effects.filter((each) => isUndoOwed(journal, scenario, each))) {
      const isReversal = ({ reverses, lives }: Job): boolean =>
        reverses === effect.place && lives[0] === effect.lives[0]
      if (effects.some(isReversal)) continue
      const reasons = Object.values(lastStatusOf(journal, effect.run)?.undoReasons ?? {})
      const hasFailed = journal
        .all('attempted')
        .some((each) => isReversal(each) && reasons.some((reason) => placeIn(reason) === each.place))
      if (!hasFailed && !(reasons.length > 0 && maySkipUndos(journal, effect.run))) yield effect.place
    }
  },

  *'a run that is done has reversed no effect'(journal) {
    for (const job of journal.all('attempted')) if (job.reverses && isOfDoneRun(journal, job)) yield job.place
  },

  *'a value is used or reported'(journal) {
    const unused = journal.all('sent').filter(({ answer, value }) => answer === 'sent' && !isUsed(journal, value))
    // A worker warns once the store has its change, so a fault can come between.
    const owesWarning = faultsOf(journal, 'stop', 'deploy', ...CRASHES).length === 0
    const hasWarned = journal.all('warned').some(({ code }) => code === 'MILLRACE_VALUE_UNUSED')
    for (const { run, name, value } of unused) {
      const last = lastStatusOf(journal, run)
      if (!last) continue
      // A child run that starts over after its undos gets a new status.
      const statuses = statusesOf(journal, run).filter(
        (each) => each === last || each.steps.some(({ isUndo }) => isUndo),
      )
      if (!statuses.some(({ unusedValues }) => unusedValues.includes(name))) yield `the status lacks ${value}`
      if (owesWarning && !hasWarned) yield `no worker has warned of ${value}`
    }
  },

  *'the sender of a value gets a true answer'(journal) {
    const sent = journal.all('sent')
    for (const { run, name, value, answer, at } of sent.filter((each) => each.answer !== 'sent')) {
      const hasRival = sent.some((each) => each.run === run && each.name === name && each.answer === 'sent')
      const isTrue = answer === 'duplicate' ? hasRival : answer === 'finished' && mayHaveEnded(journal, run, at)
      if (!isTrue || isUsed(journal, value)) yield `${value} got the answer ${answer}`
    }
  },

  *'a run is blocked only by old code or by many crashes'(journal) {
    const newest = Math.max(...journal.all('called').map(({ version }) => version))
    const hasManyCrashes = faultsOf(journal, ...CRASHES).length >= CRASHES_THAT_BLOCK
    for (const { run, version, error } of journal.all('blocked'))
      if (!(error.includes('its worker') ? hasManyCrashes : version < newest)) yield `${run}: ${error}`
  },

  *'a run and its steps fail only as the program says'(journal, { program }) {
    const hasLoop = statementsIn(program).some(({ kind }) => ['loop', 'each', 'helper'].includes(kind))
    for (const { run, status } of journal.all('ended'))
      for (const { end } of [status, ...status.steps]) {
        if (end?.state !== 'failed' || OWN_FAILURES.some((words) => end.reason.includes(words))) continue
        if (!(hasLoop && end.reason.includes('cannot go on after its retry'))) yield `${run}: ${end.reason}`
      }
  },

  'no limit of runs is exceeded': exceededLimits,
  'a limit holds while a run waits for its children': overlappingParents,
  'keys take turns, also after a wait': lateTurns,
  'a call counts for the start before it': misdirectedCalls,

  *'no run mixes two versions'(journal) {
    for (const [first, second] of pairs(journal.all('attempted')))
      for (const [change, side] of Object.entries(first.sides))
        if (first.lives[0] === second.lives[0] && second.sides[change] === !side)
          yield `${first.place} and ${second.place} are on two sides of ${change}`
  },
}

/** Returns the first violation of each broken rule. */
export function check(journal: Journal, scenario: ProgramScenario): Violation[] {
  const found = Object.entries(RULES).flatMap(([rule, violationsOf]) => {
    const [detail] = violationsOf(journal, scenario)
    return detail === undefined ? [] : [{ rule, detail }]
  })
  return [...found, ...journal.all('broken').map(({ rule, detail }) => ({ rule, detail }))]
}

function* pairs<T>(all: readonly T[]): Generator<[earlier: T, later: T]> {
  for (const [index, later] of all.entries()) for (const earlier of all.slice(0, index)) yield [earlier, later]
}

function statusesOf(journal: Journal, run: string): RunStatus[] {
  return journal.all('ended').flatMap((each) => (each.run === run ? each.status : []))
}

/** Absent for a run that has hung. */
function lastStatusOf(journal: Journal, run: string): RunStatus | undefined {
  if (journal.all('broken').some(({ rule }) => rule === 'a run ends without a person')) return undefined
  return statusesOf(journal, run).at(-1)
}

function reasonOf({ end }: RunStatus): string {
  return end?.state === 'failed' ? end.reason : ''
}

function isStored(journal: Journal, { run, place, lives }: Entry<'succeeded'>): boolean {
  const steps = statusesOf(journal, run).flatMap((status) => status.steps)
  const results = steps.map(({ end }) => (end?.state === 'done' ? (end.result as Result | undefined) : undefined))
  return results.some((result) => result?.place === place && result.life === lives[0])
}

function isOfDoneRun(journal: Journal, { run, lives }: Job): boolean {
  const end = lastStatusOf(journal, run)?.end
  return end?.state === 'done' && (end.result as Result).life === lives[0]
}

/** A function cannot register the undo for a result that a crash, a short grace or a discard has taken from it. */
function isUndoOwed(journal: Journal, { graceMs, afterAbort }: ProgramScenario, effect: Entry<'succeeded'>): boolean {
  if (!effect.work.undo || !lastStatusOf(journal, effect.run) || isOfDoneRun(journal, effect)) return false
  const mayLoseResults = graceMs === 0 || afterAbort === 'discard' || faultsOf(journal, ...CRASHES).length > 0
  return effect.work.undo === 'early' || isStored(journal, effect) || !mayLoseResults
}

/** Only a person may skip undos, by one cancel of a run that crashes have blocked, or by two if old code has. */
function maySkipUndos(journal: Journal, run: string): boolean {
  const cancels = faultsOf(journal, 'cancel').length
  return journal
    .all('blocked')
    .some((each) => each.run === run && cancels > (each.error.includes('its worker') ? 0 : 1))
}

function isUsed(journal: Journal, value: string): boolean {
  return journal.all('used').some((each) => each.value === value)
}

function mayHaveEnded(journal: Journal, run: string, at: number): boolean {
  return !lastStatusOf(journal, run) || statusesOf(journal, run).some(({ endedAt }) => Number(endedAt) <= at)
}

function faultsOf(journal: Journal, ...kinds: string[]): Entry<'fault'>[] {
  return journal.all('fault').filter(({ kind }) => kinds.includes(kind))
}

/** The promises of a workflow to its application. The rules know a call by its place in the program, and never by its step's name. */
import type { RunStatus } from 'millrace/workflow'
import type { Violation } from '../../workload/checker/check.js'
import type { Entry, Journal } from './journal.js'
import type { ProgramScenario } from './scenario.js'
import { PLANNED, type Result } from './service.js'

type Rule = (journal: Journal, scenario: ProgramScenario) => Iterable<string>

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
    for (const { place, from } of journal.all('got')) if (from !== place) yield `${place} got ${from}`
  },

  *'a run that ends undone has reversed each effect'(journal, scenario) {
    const effects = journal.all('succeeded')
    for (const effect of effects) {
      const status = lastStatusOf(journal, effect.run)
      if (!effect.work.undo || !status || status.state === 'done') continue
      // A function cannot register the undo for a result that a crash has taken from it.
      if (effect.work.undo === 'late' && !isStored(journal, effect) && mayLoseResults(journal, scenario)) continue
      const isReversal = ({ reverses, lives }: Entry<'attempted' | 'succeeded'>): boolean =>
        reverses === effect.place && lives[0] === effect.lives[0]
      const hasFailed = journal.all('attempted').some(isReversal) && status.undoFailed.length > 0
      if (!effects.some(isReversal) && !hasFailed) yield effect.place
    }
  },

  *'a value is used or reported'(journal) {
    for (const { run, name, value, answer, at } of journal.all('sent')) {
      const status = lastStatusOf(journal, run)
      if (!status) continue
      const isUsed = journal.all('used').some((each) => each.value === value)
      if (answer !== 'sent' && isUsed) yield `${value} was used after the answer ${answer}`
      if (answer === 'sent' && !isUsed && !status.unusedValues.some((each) => each.startsWith(name)))
        yield `${value} has left no trace`
      const hasEnded = journal.all('ended').some((each) => each.run === run && Number(each.status.endedAt) <= at)
      if (answer === 'finished' && !hasEnded && !status.parent) yield `${value} was refused by an open run`
    }
  },

  *'a healthy run is never blocked'(journal) {
    for (const { run, error } of journal.all('reported'))
      if (/lost its worker/.test(error) && !error.includes(PLANNED)) yield `${run}: ${error}`
  },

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

/** Absent for a run that has hung. */
function lastStatusOf(journal: Journal, run: string): RunStatus | undefined {
  if (journal.all('broken').some(({ rule }) => rule === 'a run ends without a person')) return undefined
  return journal.all('ended').findLast((each) => each.run === run)?.status
}

function isStored(journal: Journal, { run, place }: Entry<'succeeded'>): boolean {
  const steps = journal.all('ended').flatMap((each) => (each.run === run ? each.status.steps : []))
  return steps.some(({ end }) => end?.state === 'done' && (end.result as Result | undefined)?.place === place)
}

function mayLoseResults(journal: Journal, { graceMs }: ProgramScenario): boolean {
  return graceMs === 0 || journal.all('fault').some(({ kind }) => ['kill', 'freeze', 'cut', 'lag'].includes(kind))
}

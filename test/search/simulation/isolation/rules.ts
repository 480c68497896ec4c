/** What one troubled key may do to the others. */
import { isTroubled, missing, numberOf, tenantOf } from '../../workload/pipelines/model.ts'
import { batchOf } from '../../workload/pipelines/pipeline.ts'
import { Facts } from '../pipelines/facts.ts'
import type { Entry, Journal } from '../pipelines/journal.ts'
import type { IsolationScenario } from './recipe.ts'

export const MAX_DELAY_MS = 2_000

/** The longest delay in a pair of plays. */
export interface Delay {
  readonly shape: string
  readonly ms: number
}

/** The facts of the play with the troubled key, beside those of the calm play. */
export class Pair extends Facts {
  readonly calm: Facts
  declare readonly scenario: IsolationScenario
  /** The message that has lost the most time. One that never ends counts until the workers stop. */
  readonly latest = { id: '', ms: 0 }

  constructor(journal: Journal, scenario: IsolationScenario, calm: Facts) {
    super(journal, scenario)
    this.calm = calm
    const ends = new Map(endsOf(this).map(({ id, at }) => [id, at]))
    const { at: stoppedAt } = (journal.all('stopping')[0] ?? journal.entries.at(-1)) as Entry
    for (const { id, at } of endsOf(calm)) {
      const ms = Math.ceil((ends.get(id) ?? stoppedAt) - at)
      if (ms > this.latest.ms) this.latest = { id, ms }
    }
  }
}

type Rules = Readonly<Record<string, (pair: Pair) => Iterable<string>>>

export const ISOLATION_RULES: Rules = {
  *'a troubled key delays no other'({ latest: { id, ms }, journal }) {
    if (ms > MAX_DELAY_MS) yield `${id} has ended ${ms} ms later`
    if (journal.all('circling').length > 0) yield 'the work goes round in circles'
  },

  *'a troubled key does not shrink the batches of others'(pair) {
    for (const step of pair.steps.filter((each) => 'work' in each).filter(batchOf)) {
      const countIn = (facts: Facts): number => callsOfOthers(facts).filter((call) => call.step === step.name).length
      const [calls, usual] = [countIn(pair), countIn(pair.calm)]
      // A small delay can cut a batch in two, and each worker has batches of its own.
      if (calls > (2 * usual + 5) * pair.workers.length) yield `${step.name} made ${calls} calls instead of ${usual}`
    }
  },

  *'a troubled key repeats no call of others'(pair) {
    const namesIn = (facts: Facts): string[] =>
      callsOfOthers(facts).flatMap(({ step, items }) =>
        items.flatMap(({ payload }) => (isTroubled(payload) ? [] : `${step} ${payload}`)),
      )
    const extra = missing(namesIn(pair), namesIn(pair.calm))
    if (extra.length > 0) yield `${extra.join(', ')} ran again`
  },

  *'each key keeps its order'(pair) {
    const { keepsOrder, isBroker, keys = 1 } = pair.scenario
    // A broker puts a failed message after the later ones.
    const failed = pair.claims.flatMap(({ isAtFault, granted }) => (isBroker && isAtFault ? granted.id : []))
    const lasts = new Map<string, string>()
    for (const { id } of endsOf(pair).filter(({ id }) => keepsOrder && !failed.includes(id))) {
      const key = `${id.charAt(0)} ${tenantOf(id, keys)}`
      const last = lasts.get(key)
      if (last && numberOf(last) > numberOf(id)) yield `${last} has overtaken ${id}`
      lasts.set(key, id)
    }
  },
}

function endsOf({ journal }: Facts): Entry<'settled'>[] {
  return journal.all('settled').filter(({ isLast }) => isLast)
}

function callsOfOthers({ journal }: Facts): Entry<'began'>[] {
  return journal.all('began').filter(({ items }) => items.some(({ payload }) => !isTroubled(payload)))
}

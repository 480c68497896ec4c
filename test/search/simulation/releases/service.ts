/** The service of one step, for all workers. A call's luck depends on its message and visit, and not on other calls. */
import { RetryAfter } from 'millrace'
import { Random } from '../../../support/random.ts'
import { world } from '../world.ts'
import type { Call, Item, Outage, Program, Trouble } from './program.ts'

type Visit = Item & { readonly visit: number }

export class Service {
  readonly plan: Call
  readonly program: Program
  /** The calls that it has not refused with a 429. */
  paid = 0
  /** For each item, how often it has come. */
  readonly #visits = new Map<string, number>()
  /** The calls of each tenant, or of all, in each window of a quota. */
  readonly #used = new Map<string, number>()
  #brokenCalls = 0

  constructor(plan: Call, program: Program) {
    this.plan = plan
    this.program = program
  }

  async call(items: readonly Item[]): Promise<void> {
    const { ms, jitterMs, troubles } = this.plan
    const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))
    const visits = items.map((item) => ({ ...item, visit: count(this.#visits, `${item.n}.${item.part}`) }))
    await sleep(this.#luckOf(visits[0]).below(jitterMs + 1))
    const answers = troubles.map((trouble) => this.#answer(trouble, visits))
    const refusal = answers.find((answer) => answer instanceof RetryAfter)
    if (refusal) throw refusal
    this.paid += 1
    await sleep(Math.max(ms, ...answers.filter((answer) => typeof answer === 'number')))
    const error = answers.find((answer) => answer instanceof Error)
    if (error) throw error
  }

  #luckOf({ n, part = 0, visit }: Visit): Random {
    return new Random(((this.program.seed * 1_009 + n) * 7 + part) * 101 + visit)
  }

  /** A number is the time of a slow call. */
  #answer(trouble: Trouble, visits: readonly Visit[]): Error | number | false {
    const { tenants } = this.program
    const troubled = visits.filter(({ tenant }) => tenant === 0)
    const each = (nth: number, offset: number) => troubled.filter(({ n }) => (n / tenants) % nth === offset)
    const now = world.elapsedMs
    switch (trouble.kind) {
      case 'quota': {
        const { calls, perMs, isPerTenant } = trouble
        const window = `${isPerTenant && visits[0]?.tenant} ${Math.floor(now / perMs)}`
        return count(this.#used, window) > calls && new RetryAfter(perMs - (now % perMs))
      }
      case 'refusals':
        return each(trouble.nth, 1).some(({ visit }) => visit === 1) && new RetryAfter(trouble.waitMs)
      // The slow message comes right after a refused one.
      case 'slow':
        return each(trouble.nth, 2).length > 0 && trouble.ms
      case 'poison':
        return each(trouble.nth, 1).length > 0 && errorOf()
      case 'broken':
        if (troubled.length === 0 || now >= trouble.untilMs) return false
        return ++this.#brokenCalls % 2 === 1 ? errorOf() : new RetryAfter(trouble.waitMs)
      case 'flaky':
        return this.#luckOf(visits[0]).split().chance(trouble.share) && errorOf()
      case 'outage': {
        const { fromMs, untilMs, symptom, only = 'all' } = trouble
        const hit = { all: visits, tenant: troubled, job: visits.filter(({ n }) => Math.floor(n / tenants) % 2 === 0) }
        return now >= fromMs && now < untilMs && hit[only].length > 0 && errorOf(symptom)
      }
    }
  }
}

function errorOf(symptom?: Outage['symptom']): Error {
  if (symptom === undefined) return new Error('502')
  const codes = { refusal: 'ECONNREFUSED', timeout: 'ETIMEDOUT' }
  const fields = typeof symptom === 'number' ? { status: symptom } : { code: codes[symptom] }
  return Object.assign(new Error('the call failed'), fields)
}

function count(counts: Map<string, number>, name: string): number {
  counts.set(name, (counts.get(name) ?? 0) + 1)
  return counts.get(name) as number
}

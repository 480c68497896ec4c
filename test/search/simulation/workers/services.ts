/** The API and the database, with their troubles. A call for several items fails as a whole. */
import { delay } from 'abort-controller-x'
import { batchSignal, type Delivery, RetryAfter } from 'millrace'
import { sleep } from '../../workload/actor.ts'
import type { Journal } from '../outages/journal.ts'
import type { Item } from '../outages/scenario.ts'
import { ERRORS, isBad } from '../outages/services.ts'
import { HOUR, SECOND } from '../units.ts'
import { world } from '../world.ts'
import { type Calling, callersOf, TIMEOUT_MS, type Trouble, type WorkerScenario } from './scenario.ts'

const CALL_MS = 100
const REFUSAL_MS = 20
const SLOW_MS = 4 * SECOND
/** If a call meets two troubles, the first of this list decides. */
const ANSWERS: readonly Trouble['kind'][] = ['refuses', 'hangs', 'says later', 'poison', 'is slow']

type Call = (value: Delivery<Item> | Delivery<Item>[]) => Promise<true>

/** The function of each step, by its name. */
export function callsOf({ steps, troubles }: WorkerScenario, journal: Journal): Record<string, Call> {
  const known = ANSWERS.flatMap((kind) => troubles.filter((trouble) => trouble.kind === kind))
  const callOf =
    (step: Calling): Call =>
    async (value) => {
      const members = [value].flat()
      const items = members.map(({ payload }) => payload)
      const trouble = known.find((each) => each.service === step.service && items.some((item) => meets(item, each)))
      if (trouble && trouble.kind !== 'is slow') {
        journal.onCall('failed', items, `${step.name} ${trouble.kind}`)
        return fail(trouble, step, members)
      }
      await (trouble ? delay(batchSignal(members), SLOW_MS) : sleep(CALL_MS))
      journal.onCall(step.service === 'api' ? 'paid' : 'saved', items, step.name)
      return true
    }
  return Object.fromEntries(callersOf(steps).map((step) => [step.name, callOf(step)]))
}

function meets(item: Item, { kind, tenant = item.tenant, fromMs, untilMs }: Trouble): boolean {
  if (tenant !== item.tenant) return false
  return kind === 'poison' ? isBad(item) : fromMs <= world.elapsedMs && world.elapsedMs < untilMs
}

async function fail({ kind, laterMs }: Trouble, { lanes }: Calling, members: Delivery<Item>[]): Promise<never> {
  if (kind === 'hangs') {
    // A function without lanes has no option `timeoutMs`, so its client has the time limit.
    await delay(batchSignal(members), lanes ? HOUR : TIMEOUT_MS)
    throw new DOMException('the call took too long', 'TimeoutError')
  }
  await sleep(REFUSAL_MS)
  throw laterMs ? new RetryAfter(laterMs) : ERRORS[kind === 'poison' ? 'throws' : 'refused']()
}

/** Each feature that most programs use has a test table, which checks it in the situations that CONTRIBUTING.md lists. */
import { PRIORITIES } from './ageing.ts'
import { BATCHES } from './batches.ts'
import { CANCELLED_HANDLERS } from './cancelled-handlers.ts'
import { CANCELS } from './cancels.ts'
import { CLOSURES } from './closures.ts'
import { DEAD_LETTERS } from './dead-letters.ts'
import { DELAYS } from './delays.ts'
import { FAILED_INPUTS } from './failed-inputs.ts'
import { FORWARDS } from './forwards.ts'
import { IDS } from './ids.ts'
import { KEYS } from './keys.ts'
import { MERGES } from './merges.ts'
import { RATES } from './rates.ts'
import { RETRY_LIMITS } from './retry-limits.ts'
import { RXJS_BUFFERS } from './rxjs-buffers.ts'
import { SCHEDULES } from './schedules.ts'
import { SPLITS } from './splits.ts'
import { STEPS } from './steps.ts'
import { TIME_SLICES } from './time-slices.ts'
import { TIMES_TO_LIVE } from './time-to-live.ts'
import { TIMEOUTS } from './timeouts.ts'
import { TOPICS } from './topics.ts'
import { WAITS } from './waits.ts'
import { WATCHERS } from './watchers.ts'

export const TABLES = {
  ageing: PRIORITIES,
  batches: BATCHES,
  'cancelled-handlers': CANCELLED_HANDLERS,
  cancels: CANCELS,
  closures: CLOSURES,
  'dead-letters': DEAD_LETTERS,
  delays: DELAYS,
  'failed-inputs': FAILED_INPUTS,
  forwards: FORWARDS,
  ids: IDS,
  keys: KEYS,
  merges: MERGES,
  rates: RATES,
  'retry-limits': RETRY_LIMITS,
  'rxjs-buffers': RXJS_BUFFERS,
  schedules: SCHEDULES,
  splits: SPLITS,
  steps: STEPS,
  ttlMs: TIMES_TO_LIVE,
  'time-slices': TIME_SLICES,
  timeouts: TIMEOUTS,
  topics: TOPICS,
  waits: WAITS,
  watchers: WATCHERS,
}

/**
 * Finds out why a run's steps are stuck in other queues or workflows: an outage, retries, a pause, a missing worker or
 * a hanging handler. Statuses, listings and the diagnosis use it.
 *
 * The run's own state shows only that such a step is unfinished. So this file inspects the oldest unfinished message or
 * child run of each step. If that message is waiting to be claimed, the first messages of its queue are read too.
 */
import { json } from '../../contract/codecs/codec.ts'
import type { Backend, QueueStats, StoredMessage } from '../../contract/driver/driver.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import type { LatestWork } from '../../contract/monitoring/report.ts'
import { REPORTS } from '../../contract/reserved/names.ts'
import { OpenQueue } from '../../engine/store/open-queue.ts'
import { outageOf } from '../../engine/store/stored-wait.ts'
import { pageOfKey } from '../../queue/key-listing.ts'
import type { ListedRun } from '../listing/list-reader.ts'
import { BATCH_SIZE, type Records } from '../records.ts'
import { oldestOpen, type Unreported, unreported } from '../steps/checks.ts'
import { Ids, type Read, type RunRecord } from '../stored/record.ts'
import { hasMessages, oldestRange, outageOfClosures, type Step } from '../stored/step.ts'

/**
 * A message that has been ready for this long suggests that its queue has no worker. A live worker would claim it much
 * sooner.
 */
export const UNTAKEN_MS = 5_000
/**
 * A handler that shows no progress for this long may be hanging. If other messages are waiting behind it, the shorter
 * `BLOCKING_MS` applies.
 */
export const QUIET_MS = 300_000
const BLOCKING_MS = 60_000
/** How many messages in each state are sampled to decide whether a queue is in an outage. */
const HEAD = 25
/** The maximum number of claims that are read to find out whether all handlers of a queue are hanging. */
const MAX_CLAIMS = 1_000
/** The maximum number of steps that are examined for one run, including the steps of all its descendants. */
const MAX_STEPS = 10
/** How many open inputs of a map are sampled to decide whether most of them are failing. */
const MAP_SAMPLE = 12

/**
 * A reason why a step is stuck. `queue` is the stored name of the queue or child workflow in which the problem lies.
 */
export type StepTrouble = { readonly step: string; readonly queue: string } & Cause

type Cause =
  | { readonly kind: 'outage'; readonly error: string; readonly since: number }
  /**
   * The step's message is being retried. For a map, `inputs` estimates how many inputs have failed and how many have
   * succeeded, from a sample that starts at the map's oldest unfinished input.
   */
  | { readonly kind: 'retry'; readonly error: string; readonly failures: number; readonly inputs?: LatestWork }
  | { readonly kind: 'blocked'; readonly error: string }
  | { readonly kind: 'paused' }
  /**
   * A handler has shown no progress for a long time, so it is either hanging or slow. With `isBehind`, the step's own
   * message is still ready, and is waiting behind such handlers.
   */
  | { readonly kind: 'quiet'; readonly since: number; readonly isBehind?: true }
  | { readonly kind: 'untaken'; readonly waitedMs: number }
  | { readonly kind: 'unreadable'; readonly cause: unknown }

/**
 * Resolves to the troubles of each run. A queue that cannot be read is reported as a trouble instead of an error,
 * because the user may have permission to read only the workflow.
 */
export async function readStepTroubles({ name, queue }: Records, runs: readonly ListedRun[]): Promise<StepTrouble[][]> {
  const reader = new StepReader(queue.backend)
  return Promise.all(runs.map((run) => reader.of(name, run))).finally(() => reader.close())
}

/** Resolves to the runs that wait because their own workflow has no worker. Each of them has a ready message in the workflow's queue. */
export async function withoutWorker({ name, queue }: Records, runs: readonly ListedRun[]): Promise<ListedRun[]> {
  const reader = new StepReader(queue.backend)
  const [cause] = await reader.ofLine(name).finally(() => reader.close())
  if (cause?.kind !== 'untaken') return []
  const isReady = async ({ id, record: { tag, delayMs } }: ListedRun): Promise<boolean> =>
    (!tag && !delayMs) || (await pageOfKey(queue, id, 'ready', { limit: 1, withoutPayloads: true })).items.length > 0
  const areReady = await Promise.all(runs.map(isReady))
  return runs.filter(({ record }, at) => areReady[at] && !record.end)
}

/** Whether a message has been claimed for a long time, without any sign of progress. */
function isQuiet({ claimedAt = Infinity, progress, cursor }: Partial<Omit<StoredMessage, 'state'>>): boolean {
  return !progress && !cursor && Date.now() - claimedAt >= BLOCKING_MS
}

/**
 * Reads the messages and queues of steps. It caches what it learns about each queue, so that many runs share those
 * reads.
 */
class StepReader {
  readonly backend: Backend
  readonly #queues = new Map<string, OpenQueue<unknown>>()
  readonly #stats = new Map<string, Promise<QueueStats>>()
  readonly #workers = new Map<string, Promise<boolean>>()
  readonly #hangs = new Map<string, Promise<number | undefined>>()
  readonly #outages = new Map<string, Promise<readonly StoredMessage[]>>()

  constructor(backend: Backend) {
    this.backend = backend
  }

  async of(workflow: string, { id, record }: ListedRun, budget = { steps: MAX_STEPS }): Promise<StepTrouble[]> {
    const steps = record.end ? [] : record.steps.filter(hasMessages).slice(0, budget.steps)
    budget.steps -= steps.length
    const ids = new Ids(workflow, id, record)
    const troublesOf = async (step: Step): Promise<StepTrouble[]> => {
      const found = await this.#ofStep(ids, step, budget).catch((cause): [Cause] => [{ kind: 'unreadable', cause }])
      return found.map((cause) => ({ queue: step.queue, ...cause, step: step.name }))
    }
    return (await Promise.all(steps.map(troublesOf))).flat()
  }

  async close(): Promise<void> {
    await Promise.all(this.#queues.values().map((queue) => queue.close()))
  }

  async #ofStep(ids: Ids, step: Step, budget: { steps: number }): Promise<Cause[]> {
    const { queue, kind, sent } = step
    const id =
      sent === 1 ? `${ids.messagePrefix(step)}0` : await oldestOpen({ ids, read: this.#readOf(ids.queue) }, step)
    if (id === undefined) return []
    if (kind === 'queue') {
      const withInputs = async (cause: Cause): Promise<Cause> =>
        cause.kind === 'retry' && sent > 1 ? { ...cause, inputs: await this.#ofInputs(ids, step) } : cause
      return Promise.all((await this.#ofMessage(queue, id)).map(withInputs))
    }
    const [record] = await this.#readOf(queue)<RunRecord>([id])
    if (!record || record.end) return []
    if (record.error !== undefined) return [{ kind: 'blocked', error: record.error }]
    const outage = outageOfClosures(record)
    if (outage) return [{ ...outage, kind: 'outage' }]
    return [...(await this.ofLine(queue)), ...(await this.of(queue, { id, record }, budget))]
  }

  async #ofInputs(ids: Ids, step: Step): Promise<LatestWork> {
    const range = oldestRange(step, BATCH_SIZE)
    const open = (await unreported({ ids, read: this.#readOf(ids.queue) }, step, ...range)).slice(0, MAP_SAMPLE)
    const inspect = ({ id }: Unreported) =>
      this.#request(step.queue, (driver) => driver.inspect(id, { isBrief: true, withoutPayload: true }))
    const found = await Promise.all(open.map(inspect))
    const failed = open.filter((_, at) => found[at] && found[at].state !== 'dead' && found[at].attempt > 1)
    const span = failed.length === 0 ? 0 : Number(failed.at(-1)?.index) - Number(failed[0]?.index) + 1
    // The sample has only the oldest unfinished inputs, and bad inputs may be adjacent. So the later inputs that have
    // ended are counted as successes too. If the whole sample has failed, more inputs may be failing than it shows, so
    // the successes are scaled down by the sample's share of all unfinished inputs.
    const share = failed.length < MAP_SAMPLE ? 1 : MAP_SAMPLE / (step.sent - step.ended)
    const behind = share * (step.ended - (open[0]?.index ?? 0))
    return { failed: failed.length, succeeded: Math.max(span - failed.length, behind) }
  }

  async #ofMessage(queue: string, id: string): Promise<Cause[]> {
    const message = await this.#request(queue, (driver) => driver.inspect(id, { withoutPayload: true }))
    if (!message || message.state === 'dead') return []
    const { state, key, attempt, errors, claimedAt = 0 } = message
    const outage = outageOf(message) ?? (state === 'ready' ? await this.#outageAhead(queue, key) : undefined)
    if (outage) return [{ ...outage, kind: 'outage' }]
    const error = errors.at(-1)
    const ofRetry: Cause[] = error === undefined ? [] : [{ kind: 'retry', error, failures: attempt - 1 }]
    if (state === 'claimed' && isQuiet(message)) return [...(await this.#ofClaim(queue, claimedAt)), ...ofRetry]
    return state === 'ready'
      ? [...(await this.ofLine(queue)), ...(await this.#ofHangs(queue, id)), ...ofRetry]
      : ofRetry
  }

  async #ofClaim(queue: string, since: number): Promise<Cause[]> {
    return Date.now() - since >= QUIET_MS || (await this.#statsOf(queue)).ready > 0 ? [{ kind: 'quiet', since }] : []
  }

  /**
   * Reports a ready message as stuck if no claimed message of its queue shows progress. A message that waits for
   * something else, such as a rate limit, is not reported.
   */
  async #ofHangs(queue: string, id: string): Promise<Cause[]> {
    const { paused, claimed, limited, oldestReadyAgeMs } = await this.#statsOf(queue)
    if (paused || claimed === 0 || oldestReadyAgeMs < UNTAKEN_MS) return []
    const since = await this.#hangs.getOrInsertComputed(queue, async () => {
      let claims = await this.#head(queue, 'claimed', HEAD)
      if (claimed > HEAD && claims.every(isQuiet)) claims = await this.#head(queue, 'claimed', MAX_CLAIMS)
      return claims.every(isQuiet) ? claims.at(-1)?.claimedAt : undefined
    })
    if (since === undefined) return []
    const why = limited > 0 && (await this.#request(queue, (driver) => driver.explain(id)))
    const cause = why && (why.state === 'limited' ? why.limit : why.state)
    return !cause || ['ready', 'maxClaimed', 'perKey'].includes(cause) ? [{ kind: 'quiet', since, isBehind: true }] : []
  }

  async ofLine(queue: string): Promise<Cause[]> {
    const stats = await this.#statsOf(queue)
    const { paused, claimed, ready, limited, oldestReadyAgeMs } = stats
    if (paused) return [{ kind: 'paused' }]
    if (claimed > 0 || limited >= ready || oldestReadyAgeMs < UNTAKEN_MS) return []
    const hasWorker = await this.#workers.getOrInsertComputed(queue, () => this.#hasWorker(queue, stats))
    return hasWorker ? [] : [{ kind: 'untaken', waitedMs: oldestReadyAgeMs }]
  }

  /**
   * Whether a queue without claims has a worker after all. A busy worker may have been between two claims, and a worker
   * that publishes reports may be claiming nothing on purpose.
   */
  async #hasWorker(queue: string, before: QueueStats): Promise<boolean> {
    // Ignore errors, because the user may lack permission to read the workers' reports.
    if ((await this.#statsOf(REPORTS + queue).catch(() => undefined))?.delayed) return true
    const after = await this.#request(queue, (driver) => driver.stats())
    const endsOf = ({ ackedTotal, forwardedTotal, dead }: QueueStats): number => ackedTotal + forwardedTotal + dead
    return after.claimed > 0 || endsOf(after) > endsOf(before)
  }

  /**
   * Looks for an outage among the other messages of a queue. During an outage a worker tries only a few messages, so
   * most ready messages show no sign of it themselves.
   */
  async #outageAhead(queue: string, key: string | undefined): Promise<ReturnType<typeof outageOf>> {
    const waits = await this.#outages.getOrInsertComputed(queue, async () => {
      const stats = await this.#statsOf(queue)
      const head = (state: StoredMessage['state'], count: number) => (count > 0 ? this.#head(queue, state, HEAD) : [])
      const claims = await head('claimed', stats.claimed)
      // If any claimed message is not waiting out an outage, the worker is handling new messages, so no outage is
      // holding it up.
      if (stats.paused || !claims.every(outageOf)) return []
      return [...claims, ...(await head('delayed', stats.delayed)), ...(await head('ready', stats.limited))].filter(
        outageOf,
      )
    })
    const ahead = waits.find((wait) => wait.key === key) ?? waits[0]
    return ahead && outageOf(ahead)
  }

  async #head(queue: string, state: StoredMessage['state'], limit: number): Promise<readonly StoredMessage[]> {
    return (await this.#request(queue, (driver) => driver.list(state, { limit, withoutPayloads: true }))).items
  }

  #statsOf(queue: string): Promise<QueueStats> {
    return this.#stats.getOrInsertComputed(queue, () => this.#request(queue, (driver) => driver.stats()))
  }

  #readOf(workflow: string): Read {
    return async <T>(ids: readonly string[]) => {
      const payloads = await this.#request(workflow, (driver) => driver.read(ids))
      return payloads.map((bytes) => bytes && json<T>().decode(bytes))
    }
  }

  /**
   * Calls the driver of a queue that is opened by name. `ready()` is never called on that queue, so it needs no codec
   * and stores no settings.
   */
  #request<R>(name: string, read: (driver: WholeDriver) => Promise<R>): Promise<R> {
    return this.#queues
      .getOrInsertComputed(name, () => new OpenQueue(name, { backend: this.backend }, this))
      .request(read)
  }
}

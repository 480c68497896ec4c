/**
 * Finds what holds up the steps of a run in other queues and workflows. A record shows only that such a step is open. So this reads the
 * oldest open message or child run of each step, and the head of its queue if that message waits in line.
 */
import { json } from '../../contract/codecs/codec.ts'
import type { Backend, QueueStats, StoredMessage } from '../../contract/driver/driver.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import type { LatestWork } from '../../contract/monitoring/report.ts'
import { REPORTS } from '../../contract/reserved/names.ts'
import { OpenQueue } from '../../engine/store/open-queue.ts'
import { outageOf } from '../../engine/store/stored-wait.ts'
import type { ListedRun } from '../listing/list-reader.ts'
import { BATCH_SIZE, type Records } from '../records.ts'
import { oldestOpen, type Unreported, unreported } from '../steps/checks.ts'
import { Ids, type Read, type RunRecord } from '../stored/record.ts'
import { hasMessages, oldestRange, outageOfClosures, type Step } from '../stored/step.ts'

/** A live worker takes a message much sooner. */
export const UNTAKEN_MS = 5_000
/** Work without progress may hang after this time. A message that holds up a backlog may do so after `BLOCKING_MS`. */
export const QUIET_MS = 300_000
const BLOCKING_MS = 60_000
/** How many claimed and delayed messages of a queue show whether it is in an outage. */
const HEAD = 25
/** The most steps and child runs that are read for one run, at all depths together. */
const MAX_STEPS = 10
/** How many open inputs of a map show whether most of them fail. */
const MAP_SAMPLE = 12

/** `queue` is the name in the store of the queue or the child workflow that has the trouble. */
export type StepTrouble = { readonly step: string; readonly queue: string } & Cause

type Cause =
  | { readonly kind: 'outage'; readonly error: string; readonly since: number }
  /** For a map, `inputs` says how its oldest open inputs, and those between them, have fared. */
  | { readonly kind: 'retry'; readonly error: string; readonly failures: number; readonly inputs?: LatestWork }
  | { readonly kind: 'blocked'; readonly error: string }
  | { readonly kind: 'paused' }
  /** One read cannot tell a handler that hangs from a slow one. */
  | { readonly kind: 'quiet'; readonly since: number }
  | { readonly kind: 'untaken'; readonly waitedMs: number }
  | { readonly kind: 'unreadable'; readonly cause: unknown }

/**
 * Resolves to the troubles of each run. A queue that cannot be read is a trouble too, because a user may have the right to read only
 * the workflow.
 */
export async function readStepTroubles({ name, queue }: Records, runs: readonly ListedRun[]): Promise<StepTrouble[][]> {
  const reader = new StepReader(queue.backend)
  return Promise.all(runs.map((run) => reader.of(name, run))).finally(() => reader.close())
}

/** Reads the head of each queue only once. */
class StepReader {
  readonly backend: Backend
  readonly #queues = new Map<string, OpenQueue<unknown>>()
  readonly #stats = new Map<string, Promise<QueueStats>>()
  readonly #workers = new Map<string, Promise<boolean>>()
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
    return [...(await this.#ofLine(queue)), ...(await this.of(queue, { id, record }, budget))]
  }

  async #ofInputs(ids: Ids, step: Step): Promise<LatestWork> {
    const range = oldestRange(step, BATCH_SIZE)
    const open = (await unreported({ ids, read: this.#readOf(ids.queue) }, step, ...range)).slice(0, MAP_SAMPLE)
    const inspect = ({ id }: Unreported) =>
      this.#request(step.queue, (driver) => driver.inspect(id, { isBrief: true, withoutPayload: true }))
    const found = await Promise.all(open.map(inspect))
    const failed = open.filter((_, at) => found[at] && found[at].state !== 'dead' && found[at].attempt > 1)
    const span = failed.length === 0 ? 0 : Number(failed.at(-1)?.index) - Number(failed[0]?.index) + 1
    // Bad inputs may stand side by side, so those that have ended behind them count too. A full sample gets only its share.
    const share = failed.length < MAP_SAMPLE ? 1 : MAP_SAMPLE / (step.sent - step.ended)
    const behind = share * (step.ended - (open[0]?.index ?? 0))
    return { failed: failed.length, succeeded: Math.max(span - failed.length, behind) }
  }

  async #ofMessage(queue: string, id: string): Promise<Cause[]> {
    const message = await this.#request(queue, (driver) => driver.inspect(id, { withoutPayload: true }))
    if (!message || message.state === 'dead') return []
    const { state, key, attempt, errors } = message
    const outage = outageOf(message) ?? (state === 'ready' ? await this.#outageAhead(queue, key) : undefined)
    if (outage) return [{ ...outage, kind: 'outage' }]
    const error = errors.at(-1)
    const ofRetry: Cause[] = error === undefined ? [] : [{ kind: 'retry', error, failures: attempt - 1 }]
    return [...(await (state === 'ready' ? this.#ofLine(queue) : this.#ofClaim(queue, message))), ...ofRetry]
  }

  async #ofClaim(
    queue: string,
    {
      state,
      claimedAt = Infinity,
      progress,
      cursor,
    }: Pick<StoredMessage, 'state' | 'claimedAt' | 'progress' | 'cursor'>,
  ): Promise<Cause[]> {
    const ms = Date.now() - claimedAt
    if (state !== 'claimed' || progress || cursor || ms < BLOCKING_MS) return []
    return ms >= QUIET_MS || (await this.#statsOf(queue)).ready > 0 ? [{ kind: 'quiet', since: claimedAt }] : []
  }

  async #ofLine(queue: string): Promise<Cause[]> {
    const stats = await this.#statsOf(queue)
    const { paused, claimed, ready, limited, oldestReadyAgeMs } = stats
    if (paused) return [{ kind: 'paused' }]
    if (claimed > 0 || limited >= ready || oldestReadyAgeMs < UNTAKEN_MS) return []
    const hasWorker = await this.#workers.getOrInsertComputed(queue, () => this.#hasWorker(queue, stats))
    return hasWorker ? [] : [{ kind: 'untaken', waitedMs: oldestReadyAgeMs }]
  }

  /** A busy worker may have been between two claims, and one that reports may claim nothing on purpose. */
  async #hasWorker(queue: string, before: QueueStats): Promise<boolean> {
    // A user may lack the right to read the reports.
    if ((await this.#statsOf(REPORTS + queue).catch(() => undefined))?.delayed) return true
    const after = await this.#request(queue, (driver) => driver.stats())
    const endsOf = ({ ackedTotal, forwardedTotal, dead }: QueueStats): number => ackedTotal + forwardedTotal + dead
    return after.claimed > 0 || endsOf(after) > endsOf(before)
  }

  /** In an outage a worker claims only a few probes, so most messages have never been tried. */
  async #outageAhead(queue: string, key: string | undefined): Promise<ReturnType<typeof outageOf>> {
    const waits = await this.#outages.getOrInsertComputed(queue, async () => {
      const stats = await this.#statsOf(queue)
      const head = async (state: StoredMessage['state'], count: number) =>
        count > 0
          ? (await this.#request(queue, (driver) => driver.list(state, { limit: HEAD, withoutPayloads: true }))).items
          : []
      const claims = await head('claimed', stats.claimed)
      // A worker that calls its handler for new messages is held up by no outage.
      if (stats.paused || !claims.every(outageOf)) return []
      return [...claims, ...(await head('delayed', stats.delayed)), ...(await head('ready', stats.limited))].filter(
        outageOf,
      )
    })
    const ahead = waits.find((wait) => wait.key === key) ?? waits[0]
    return ahead && outageOf(ahead)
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

  /** The queue is never made ready, so it needs no codec and stores no settings. */
  #request<R>(name: string, read: (driver: WholeDriver) => Promise<R>): Promise<R> {
    return this.#queues
      .getOrInsertComputed(name, () => new OpenQueue(name, { backend: this.backend }, this))
      .request(read)
  }
}

/**
 * When all lanes of a step wait for a service, no call can show that another key, or another message, would succeed. So if such a message
 * waits, the step gives up its last lane until that message has had its call.
 *
 * That repeats paid work, and the other message fails too if the outage is general. So a step gives way after 4 s, 32 s, 4 min and so on.
 */
import type { StoreClaim } from '../../claims/store-claim.js'
import { type Service, waitMsAfter } from './service.js'

const FIRST_MS = 4_000
const FACTOR = 8

export class GiveWay {
  /** The messages that have failed in the step, or have been held back. */
  readonly #met = new WeakSet<StoreClaim>()
  #since: number | undefined
  #count = 0
  #to: 'service' | 'message' = 'message'
  #until = Number.NEGATIVE_INFINITY
  #storeHasOthers = false

  /** `serviceOf` returns the service of a key, if it has failed. For a claim, it follows the option `by`. */
  constructor(readonly serviceOf: (of: StoreClaim | string) => Service | undefined) {}

  onMet(root: StoreClaim): void {
    this.#met.add(root)
  }

  onFirstFailure(isNewService: boolean): void {
    if (isNewService || this.#to === 'message') this.#until = Number.NEGATIVE_INFINITY
  }

  /** Call it when the last lane is about to wait. `all` stands for all services of the step. */
  ask(root: StoreClaim, all: Service, mayAskStore: boolean): boolean {
    const now = root.queue.clock.now()
    const since = all.failingSince ?? now
    if (since !== this.#since) [this.#since, this.#count, this.#until] = [since, 0, Number.NEGATIVE_INFINITY]
    if (now < this.#until) return true
    if (mayAskStore && root.claim.key !== undefined) void this.#askStore(root, all)
    const to = now - since >= FIRST_MS * FACTOR ** this.#count && this.#findWaiting(root)
    if (!to) return false
    this.#count += 1
    this.#to = to
    this.#until = now + waitMsAfter(now - since)
    return true
  }

  #findWaiting({ workload }: StoreClaim): 'service' | 'message' | undefined {
    const services = workload.claims.filter((held) => held.isHeld && !this.#met.has(held)).map(this.serviceOf)
    if (this.#storeHasOthers || services.some((service) => service?.failingSince === undefined)) return 'service'
    return services.some((service) => !service?.isDown) ? 'message' : undefined
  }

  /** The answer serves the next round. A broker cannot tell, so another key is assumed to wait there until two keys have failed. */
  async #askStore({ queue }: StoreClaim, all: Service): Promise<void> {
    if (queue.backend.features.longPolls) this.#storeHasOthers = !all.hasSeveralFailed
    else {
      // A store that cannot answer has its own warning.
      const stats = await queue.request((driver) => driver.stats(), { boundMs: FIRST_MS }).catch(() => undefined)
      const { ready = 0, limited = 0, largestKeys = [] } = stats ?? {}
      const failing = largestKeys.filter(({ key }) => this.serviceOf(key)?.failingSince !== undefined)
      this.#storeHasOthers =
        ready >
        Math.max(
          limited,
          failing.reduce((sum, { ready }) => sum + ready, 0),
        )
    }
  }
}

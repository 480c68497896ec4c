/**
 * Gives up on an endpoint that stays down.
 *
 * A long outage is only a suspicion, because one event that crashes its receiver looks the same. So a check pings the endpoint first.
 * Each check is a message, so it outlasts a deploy, and only one process runs it.
 */
import type { Delivery, Failure, Queue } from 'millrace'
import { type Endpoint, type Endpoints, post } from './endpoints.ts'

const PINGS = 3
const PING_TIMEOUT_MS = 5_000

export class GiveUp {
  readonly hooks: Queue<string>
  readonly checks: Queue<string>
  readonly endpoints: Endpoints
  readonly afterMs: number

  constructor(hooks: Queue<string>, checks: Queue<string>, endpoints: Endpoints, afterMs: number) {
    this.hooks = hooks
    this.checks = checks
    this.endpoints = endpoints
    this.afterMs = afterMs
  }

  /** Asks for one check of an endpoint in each period. If the enqueue fails, the next failure asks again. */
  onFailure({ key, outage }: Failure): void {
    if (!key || !outage || Date.now() - outage.since < this.afterMs) return
    const period = Math.floor(Date.now() / this.afterMs)
    this.checks.enqueue(key, { key, id: `${key}-${period}` }).catch(console.error)
  }

  async check({ payload: name, attempt, requeue }: Delivery<string>): Promise<void> {
    const endpoint = await this.endpoints.find(name)
    if (!endpoint || (await answersPing(endpoint))) return
    if (attempt < PINGS) {
      await requeue({ delayMs: Math.ceil(this.afterMs / 20) })
      return
    }
    // The notice comes first. If our own network is down, the notice fails too, and the endpoint stays.
    await sendNotice(endpoint)
    await this.endpoints.remove(name)
    await this.hooks.purge({ key: name })
  }
}

/** It does not take the delivery's signal, so that a deploy cannot look like a failed ping. */
function answersPing(endpoint: Endpoint): Promise<boolean> {
  return post(endpoint, crypto.randomUUID(), '{"type":"ping"}', AbortSignal.timeout(PING_TIMEOUT_MS)).then(
    ({ status }) => status < 500,
    () => false,
  )
}

/** Call your mail service here. */
async function sendNotice({ owner, url }: Endpoint): Promise<void> {
  console.log(`To ${owner}: ${url} stays down, so we have deleted its events. Please register it again.`)
}

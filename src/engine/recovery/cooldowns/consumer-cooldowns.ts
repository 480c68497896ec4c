/**
 * The entry point for everything that one consumer does about cooldowns: the pauses of a key or a queue that a
 * `RetryAfter` starts. Each claimed message reports here when it arrives, is released or ends. Each consumer has one
 * instance, which delegates to these files:
 *
 *   claim-groups.ts   blocks the messages that were claimed before the store knew of the cooldown
 *   followers.ts      also releases later messages, if the pipeline must keep their order
 *   lane-waits.ts     lets a shutdown end the waits that would outlast its `drainMs`
 *   resumes.ts        ends the cooldown of a `rateLimit` when the queue's key is resumed
 */
import type { Clock } from '../../../contract/runtime/clock.ts'
import type { Command } from '../../claim/commands.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import { wouldRepeatParts } from '../../delivery/lost-work.ts'
import { ClaimGroups } from './claim-groups.ts'
import { Followers } from './followers.ts'
import { LaneWaits } from './lane-waits.ts'
import { Resumes } from './resumes.ts'

export class ConsumerCooldowns {
  readonly groups: ClaimGroups
  readonly followers = new Followers()
  readonly laneWaits = new LaneWaits()
  readonly resumes = new Resumes()
  #nextArrival: PromiseWithResolvers<void> | undefined

  constructor(claims: Iterable<StoreClaim>) {
    this.groups = new ClaimGroups(claims)
  }

  whenOneArrives(): Promise<void> {
    this.#nextArrival ??= Promise.withResolvers<void>()
    return this.#nextArrival.promise
  }

  /** Returns a promise if the next claim must wait. */
  beforeClaim(): Promise<void> | undefined {
    return this.followers.beforeClaim()
  }

  onStop(): void {
    this.resumes.stop()
  }

  onDrain(endsAt: number, clock: Clock): void {
    this.laneWaits.onDrain(endsAt, clock)
  }

  onGranted(held: StoreClaim): void {
    this.groups.onArrived(held)
  }

  onDecoded(held: StoreClaim): void {
    this.groups.onArrived(held)
    this.followers.onArrived(held, this.groups)
    this.#nextArrival?.resolve()
    this.#nextArrival = undefined
  }

  /**
   * Call it just before a message is released, requeued or dead-lettered. A release with `restMs` comes from a
   * `RetryAfter`, and pauses the message's key or queue for that long.
   */
  onReturning(held: StoreClaim, command: Command): void {
    if (command.kind === 'requeue' && command.isWait) this.groups.onDelayed(held, command.delayMs)
    if (command.kind !== 'release' || command.restMs === undefined) return
    this.followers.follow(held, this.groups.begin(held, command.restMs), command.restMs)
    this.resumes.onCooling(held, command.restMs)
  }

  onEnded(held: StoreClaim): void {
    this.followers.onClaimEnded(held)
    this.groups.onClaimEnded(held)
  }

  holdsBack(held: StoreClaim): boolean {
    return (this.groups.holdBack(held) && !wouldRepeatParts(held)) || this.mustFollow(held)
  }

  /**
   * Whether this message must be released, even if it already has a result, because a `RetryAfter` has released an
   * earlier message that it must not overtake. See `followers.ts`.
   */
  mustFollow(held: StoreClaim): boolean {
    return this.followers.has(held)
  }
}

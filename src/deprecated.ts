/**
 * Names and forms that earlier releases of `millrace` exported. Only `index.ts` imports this file.
 */
import * as driver from './contract/driver.js'
import * as errors from './contract/errors.js'
import { mergeMapSettled, type Settled } from './operators/merge-map-settled.js'

// An editor reads the tag of each name, and none above the whole list.
export {
  /** @deprecated Import it from `millrace/driver`. */
  type AsyncTransactions,
  /** @deprecated Import it from `millrace/driver`. */
  type BackendOwner,
  /** @deprecated Import it from `millrace/driver`. */
  type CarriedMessage,
  /** @deprecated Import it from `millrace/driver`. */
  type Claim,
  /** @deprecated Import it from `millrace/driver`. */
  type ClaimReply,
  /** @deprecated Import it from `millrace/driver`. */
  type ClaimRequest,
  /** @deprecated Import it from `millrace/driver`. */
  DEFAULT_SETTINGS,
  /** @deprecated Import it from `millrace/driver`. */
  type DriverFeatures,
  /** @deprecated Import it from `millrace/driver`. */
  type Hint,
  /** @deprecated Import it from `millrace/driver`. */
  type HistoryPage,
  /** @deprecated Import it from `millrace/driver`. */
  type InspectedMessage,
  /** @deprecated Import it from `millrace/driver`. */
  type LeaseState,
  /** @deprecated Import it from `millrace/driver`. */
  type Losses,
  /** @deprecated Import it from `millrace/driver`. */
  MAX_PRIORITY,
  /** @deprecated Import it from `millrace/driver`. */
  type NewLines,
  /** @deprecated Import it from `millrace/driver`. */
  type NewMessage,
  /** @deprecated Import it from `millrace/driver`. */
  type OwnTransaction,
  /** @deprecated Import it from `millrace/driver`. */
  type Page,
  /** @deprecated Import it from `millrace/driver`. */
  type Paged,
  /** @deprecated Import it from `millrace/driver`. */
  type PagedHistory,
  /** @deprecated Import it from `millrace/driver`. */
  type PendingAck,
  /** @deprecated Import it from `millrace/driver`. */
  type QueueDriver,
  /** @deprecated Import it from `millrace/driver`. */
  type Renewal,
  /** @deprecated Import it from `millrace/driver`. */
  type RenewResult,
  /** @deprecated Import it from `millrace/driver`. */
  type RequestToken,
  /** @deprecated Import it from `millrace/driver`. */
  type ServerAddress,
  /** @deprecated Import it from `millrace/driver`. */
  type SettleCommand,
  /** @deprecated Import it from `millrace/driver`. */
  type SettleResult,
  /** @deprecated Import it from `millrace/driver`. */
  type SettleState,
  /** @deprecated Import it from `millrace/driver`. */
  type SharedSettings,
  /** @deprecated Import it from `millrace/driver`. */
  type StoredDeadLetter,
  /** @deprecated Import it from `millrace/driver`. */
  type StoredFinished,
  /** @deprecated Import it from `millrace/driver`. */
  type StoredMessage,
  /** @deprecated Import it from `millrace/driver`. */
  type StoredOutcome,
  /** @deprecated Import it from `millrace/driver`. */
  type SweepReply,
} from './contract/driver.js'

declare module './contract/queue.js' {
  interface EnqueueOptions {
    /** @deprecated Leave it out. Only `undefined` is accepted. */
    readonly partition?: string | undefined
  }
  interface SourceOptions {
    /** @deprecated Leave it out, or use a `Topic`. A queue accepts only `undefined`. */
    readonly group?: string | undefined
    /** @deprecated Leave it out. Only `undefined` is accepted. */
    readonly partition?: string | undefined
  }
}

/** @deprecated Write `mergeMapSettled`. */
export const process: typeof mergeMapSettled = mergeMapSettled

/** @deprecated Write `Settled`. */
export type Processed<T, R> = Settled<T, R>

/** @deprecated Write `Promise`. */
export type Reply<T> = Promise<T>

/** @deprecated Write `Promise.resolve(value)`. */
export function replied<T>(value: T): Promise<T> {
  return Promise.resolve(value)
}

/** @deprecated Write `Promise.reject(error)`. */
export function refused<T = never>(error: Error): Promise<T> {
  const refusal = Promise.reject(error)
  // A refusal may be made long before it is used, and must not end the process meanwhile.
  refusal.catch(() => {})
  return refusal
}

/** @deprecated Releases no longer make a message a dead letter. For a limit of your own, read `delivery.deliveryCount`. */
export const DELIVERIES_PER_ATTEMPT = 3

/** @deprecated Write `inspect(value)` of `node:util`. */
export const describeValue: typeof errors.describeValue = errors.describeValue

/** @deprecated Write `new TokenExpiredError(message)`. */
export const tokenExpired: typeof driver.tokenExpired = driver.tokenExpired

/** @deprecated Read the length of a dead letter's `errors`. A driver keeps the last 10. */
export const ERRORS_KEPT = driver.ERRORS_KEPT

/** @deprecated Leave it out. `ephemeral: true` applies these defaults. */
export const EPHEMERAL_SETTINGS = driver.EPHEMERAL_SETTINGS

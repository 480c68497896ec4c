/**
 * The verbs in which etcd differs from the other stores whose rules run in this process.
 */

import type { BookReply, BookRequest } from '../../contract/driver/bookings.ts'
import type { Renewal, RenewResult } from '../../contract/driver/driver.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import type { SharedSettings } from '../../contract/settings/settings.ts'
import { type OperationRunner, StoreDriver } from '../backend/store-driver.ts'
import type { EtcdClient } from './client/client.ts'
import { withWayOut } from './setting-limits.ts'
import { EtcdBookings } from './shared-limits/bookings.ts'
import type { Clocks } from './shared-limits/clocks.ts'

export class EtcdDriver extends StoreDriver {
  readonly #bookings: EtcdBookings

  constructor(queue: string, runner: OperationRunner & { openClient(): EtcdClient }, clock: Clock, clocks: Clocks) {
    super(queue, runner)
    // A booking that outlasts its driver must not connect again.
    const client = (): EtcdClient => {
      this.checkOpen()
      return runner.openClient()
    }
    this.#bookings = new EtcdBookings(queue, client, clock, clocks)
  }

  override settings(proposed: Partial<SharedSettings>): Promise<SharedSettings> {
    return super.settings(proposed).catch((error: unknown) => Promise.reject(withWayOut(error, proposed)))
  }

  override configure(changes: Partial<SharedSettings>): Promise<SharedSettings> {
    return super.configure(changes).catch((error: unknown) => Promise.reject(withWayOut(error, changes)))
  }

  /** Each waiting consumer has the exact time, from its claim or from the watch. */
  othersKeepTime(): boolean {
    return true
  }

  book(key: string, request: BookRequest): Promise<BookReply> {
    return this.#bookings.book(key, request)
  }

  /** A new cursor rewrites its message, so a few dozen may exceed a transaction. The store fits small operations into several. */
  override async renew(renewals: readonly Renewal[]): Promise<RenewResult[]> {
    if (!renewals.some(({ newCursor }) => newCursor)) return super.renew(renewals)
    return (await Promise.all(renewals.map((renewal) => super.renew([renewal])))).flat()
  }
}

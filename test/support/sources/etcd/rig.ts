import type { Backend, Queue, QueueOptions, SourceEvent } from 'millrace'
import type { EtcdOptions } from 'millrace/etcd'
import { afterAll, onTestFinished } from 'vitest'
import { DriverClient } from '../../driver-client.ts'
import { QueueRig } from '../../rig.ts'
import { type EtcdProxy, ofMethod, type SeenCall } from '../../servers/etcd-proxy.ts'
import { type EtcdServer, startEtcd } from '../../servers/etcd-server.ts'
import {
  isLost,
  keysAnswered,
  type RangeAsked,
  rangeAsked,
  type TxnAsked,
  txnAnswered,
  txnAsked,
} from '../../servers/etcd-wire.ts'
import { ignoreStalls } from '../../steady-clock.ts'
import { steadyBackend } from './steady-backend.ts'

/** Starts a server for the tests of one file, and a rig that cleans up after each test. */
export async function startRig(): Promise<{ readonly server: EtcdServer; readonly rig: Rig }> {
  ignoreStalls()
  const server = await startEtcd()
  afterAll(() => server.stop())
  return { server, rig: new Rig(onTestFinished) }
}

/** Returns the URL of a server or a proxy. */
export const urlOf = ({ port }: { readonly port: number }) => `http://127.0.0.1:${port}`

/** A rig that also makes backends. */
export class Rig extends QueueRig {
  /** Makes two objects of one queue, each with its own client, as in two processes. */
  pair(url: string, options: Partial<QueueOptions<string>> = {}): readonly [Queue<string>, Queue<string>] {
    const queue = this.queue(this.backend(url), options)
    return [queue, this.queue(this.backend(url), {}, queue.name)]
  }

  /** Opens a driver with its own client, as in another process. */
  client(url: string | string[], queue: string): DriverClient {
    const client = new DriverClient(this.backend(url), queue)
    this.defer(() => client.driver.close())
    return client
  }

  backend(hosts: string | string[], options: Omit<EtcdOptions, 'hosts'> = {}): Backend {
    return steadyBackend({ hosts, ...options })
  }
}

/** Stops the engine from polling this backend. A consumer that misses a hint then waits for ever. */
export function unpolled(backend: Backend): Backend {
  return Object.assign(backend, { features: { ...backend.features, exactHints: true } })
}

/** Ends all leases of a server. */
export async function revokeLeases({ gateway }: EtcdServer): Promise<void> {
  for (const lease of await gateway.leases()) await gateway.revoke(lease)
}

/** Returns the states of etcd leases that a source has reported. */
export function leaseStates(events: readonly SourceEvent[]): string[] {
  return events.flatMap((event) => (event.type === 'lease' ? [event.state] : []))
}

export const isTxn = ofMethod('KV/Txn')

/** Returns whether a call can change the store. */
export function isWrite(call: SeenCall): boolean {
  if (['KV/Put', 'KV/DeleteRange'].includes(call.method)) return true
  if (!isTxn(call)) return false
  const { puts, deletes } = txnAsked(call.request)
  return puts.length + deletes.length > 0
}

/** Returns whether a call claims messages. A claim deletes ready keys, and writes no message. */
export function isClaim(call: SeenCall): boolean {
  if (!isTxn(call)) return false
  const { puts, deletes } = txnAsked(call.request)
  return deletes.some((key) => /\/r\//.test(String(key))) && !puts.some(({ key }) => /\/m\//.test(key))
}

export const isUnary = (call: SeenCall) => !['Watch/Watch', 'Lease/LeaseKeepAlive'].includes(call.method)

/** Returns all range requests, also those in transactions. */
export function rangesIn(proxy: EtcdProxy): RangeAsked[] {
  return proxy.calls.flatMap(({ method, request }) => {
    if (method === 'KV/Range') return [rangeAsked(request)]
    return method === 'KV/Txn' ? [...txnAsked(request).ranges] : []
  })
}

/** Counts the keys that the server has returned. */
export function keysIn(proxy: EtcdProxy): number {
  return proxy.calls.reduce((sum, { method, reply }) => {
    if (reply === undefined) return sum
    if (method === 'KV/Range') return sum + keysAnswered(reply)
    return method === 'KV/Txn' ? sum + txnAnswered(reply).keys : sum
  }, 0)
}

/** Counts the transactions that changed nothing because others were faster. */
export function lostIn(proxy: EtcdProxy): number {
  return proxy.calls.filter(
    ({ method, request, reply }) =>
      method === 'KV/Txn' && reply !== undefined && isLost(txnAsked(request), txnAnswered(reply)),
  ).length
}

/** Returns the most compares or operations on any path through a transaction. The server limits this number. */
export function widthOf({ compares, success, failure, within }: TxnAsked): number {
  const inner = (txns: readonly TxnAsked[]) => Math.max(0, ...txns.map(widthOf))
  return Math.max(compares, success + inner(within.success), failure + inner(within.failure))
}

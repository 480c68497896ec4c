/** The calls that the tests and the bench make on each broker. */
import type { Broker } from 'millrace/broker'
import type { BrokerServer } from '../../servers/brokers.ts'

export interface Rig {
  readonly name: string
  start(): Promise<BrokerServer>
  /** Connects, and makes the queue unless it exists. */
  open(port: number, queue: string, leaseMs: number): Promise<RigQueue>
}

export interface RigQueue {
  readonly broker: Broker
  /** An adapter for a queue that does not exist. */
  readonly missing: Broker
  /** Sends each body with the header `from: test`, and awaits the broker's confirmation. */
  send(bodies: readonly string[]): Promise<void>
  /** The broker's own count of the messages that are not done. RabbitMQ counts only those that are ready. */
  left(): Promise<number>
  /** Handles `count` messages without Millrace. */
  plainLoop(count: number, lanes: number, handle: (payload: number) => Promise<unknown>): Promise<void>
  close(): Promise<void>
}

export function numbers(length: number): string[] {
  return Array.from({ length }, (_, index) => String(index))
}

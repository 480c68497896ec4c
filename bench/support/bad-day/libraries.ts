/** The parts of BullMQ and Bottleneck that the bad day uses. */
import type { Row } from '../../../examples/bad-day/client.ts'
import type { TenantFile } from '../../../examples/bad-day/pipeline.ts'
import { importPeer } from '../peers.ts'

/** The rows below `next` are finished, except those in `open`. */
interface Progress {
  readonly next: number
  readonly open: readonly Row[]
}

export interface Job {
  readonly id: string
  readonly data: TenantFile
  readonly progress: Progress | 0
  updateProgress(progress: Progress): Promise<void>
  moveToDelayed(at: number, token: string): Promise<void>
  moveToWait(token: string): Promise<unknown>
}

interface Queue {
  add(name: string, data: unknown, options: object): Promise<unknown>
  getCompletedCount(): Promise<number>
  close(): Promise<void>
}

interface Bullmq {
  Queue: new (name: string, options: object) => Queue
  Worker: new (name: string, work: (job: Job, token: string) => unknown, options: object) => { close(): Promise<void> }
  DelayedError: new () => Error
  WaitingError: new () => Error
}

interface Limiter {
  ready(): Promise<unknown>
  schedule<T>(call: () => Promise<T>): Promise<T>
}

interface Bottleneck {
  new (options: object): Limiter
  Group: new (options: object) => { key(key: string): Limiter }
  Batcher: new <T>(options: object) => { add(item: T): void; on(event: 'batch', flush: (items: T[]) => void): void }
}

export async function importLibraries(): Promise<Bullmq & { Bottleneck: Bottleneck }> {
  const bullmq = await importPeer<Bullmq>('bullmq')
  const bottleneck = await importPeer<{ default: Bottleneck }>('bottleneck')
  if (!bullmq || !bottleneck) throw new Error('the bad day needs bullmq and bottleneck')
  return { ...bullmq, Bottleneck: bottleneck.default }
}

export function connectionOf(url: string): { host: string; port: number } {
  const { hostname, port } = new URL(url)
  return { host: hostname, port: Number(port) }
}

/** A dashboard for one test, a client of its routes, and stores to try them on. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Backend, consume, type Queue } from 'millrace'
import { type DashboardOptions, dashboard } from 'millrace/http'
import { faultyBackend } from 'millrace/testing'
import { onTestFinished, vi } from 'vitest'
import type { DeadSelection, DeadStep } from '../../../../src/http/dashboard/answers.ts'
import { Scan } from '../../../../src/steering/scan.ts'
import { backendOf } from '../backends.ts'

export const LOCAL_STORES = ['memory', 'sqlite']

export function storeOf(kind: string, address?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-routes-'))
  const backend = faultyBackend(backendOf(kind, address ?? join(folder, 'queues.db')))
  onTestFinished(async () => {
    await backend.close()
    rmSync(folder, { recursive: true })
  })
  return backend
}

const { get: isSpent } = Object.getOwnPropertyDescriptor(Scan.prototype, 'isSpent') as { get(): boolean }

/** A scan also ends after two seconds. With this getter only its counts end it, so a slow machine gets the same answers. */
function isSpentByCounts(this: Scan): boolean {
  const { now } = performance
  Object.assign(performance, { now: () => 0 })
  const answer = isSpent.call(this)
  Object.assign(performance, { now })
  return answer
}

export function operatorOf(backend: Backend, options: Partial<DashboardOptions> = {}) {
  vi.spyOn(Scan.prototype, 'isSpent', 'get').mockImplementation(isSpentByCounts)
  const { fetch, close } = dashboard({ backend, authorize: () => true, ...options })
  onTestFinished(close)
  /** With a body it is a POST. A string goes out as it is. */
  const send = (path: string, given?: object | string, signal?: AbortSignal) => {
    const body = typeof given === 'string' ? given : JSON.stringify(given)
    const post = given !== undefined && { method: 'POST', body }
    return fetch(new Request(`http://localhost${path}`, { ...post, ...(signal && { signal }) }))
  }
  const call = async (...request: Parameters<typeof send>) => {
    const response = await send(...request)
    return { status: response.status, body: JSON.parse(await response.text()) }
  }
  /** Fulfils with the body of a 200. */
  const ask = async (...request: Parameters<typeof send>) => {
    const { status, body } = await call(...request)
    if (status !== 200) throw new Error(`${request[0]}: status ${status}, ${body.message}`)
    return body
  }
  /** Takes all steps of a scan through the dead letters. */
  async function steps(path: string, selection: DeadSelection, between = async () => {}): Promise<DeadStep[]> {
    const taken: DeadStep[] = [await ask(path, selection)]
    for (let last = taken[0]; last && !last.isDone; last = taken.at(-1)) {
      await between()
      taken.push(await ask(path, { ...selection, after: last.after }))
    }
    return taken
  }
  return { send, call, ask, steps }
}

/** Makes a dead letter of each reason, in this order. Their ids are `d0`, `d1`, … The queue must have no ready message. */
export async function bury(queue: Queue<string>, reasons: readonly string[], prefix = 'd'): Promise<void> {
  const entries = reasons.map((payload, index) => ({ id: prefix + index, payload }))
  while (entries.length > 0) await queue.enqueueAll(entries.splice(0, 1_000))
  await killAll(queue)
}

/** Makes a dead letter of each ready message. Its payload is the reason. */
export async function killAll(queue: Queue<string>): Promise<void> {
  await consume(queue.source({ until: 'empty' }), (delivery) => delivery.deadLetter(delivery.payload), {
    concurrency: 100,
  })
}

export function idsOf(items: readonly { readonly id: string }[]): string[] {
  return items.map(({ id }) => id)
}

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index))
}

/** Writes a number in letters, so that no two errors make one group. */
export function inLetters(number: number): string {
  return String(number).replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)))
}

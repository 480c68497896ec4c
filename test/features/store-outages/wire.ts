/** A queue behind a wire that a test cuts and mends, and a second client that reaches the same queue directly. */
import { BackendUnavailableError, type Queue, type QueueOptions } from 'millrace'
import { first, Subject } from 'rxjs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Finished } from '../../support/rig.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import type { Direction, Tap } from '../../support/servers/proxied-connection.ts'
import { startTcpProxy, type TcpProxy } from '../../support/servers/tcp-proxy.ts'
import { OutageRig, type Server, type Store } from '../../support/store-outages/store.ts'
import { STORES } from '../../support/store-outages/stores.ts'
import { until } from '../../support/wait.ts'

/** Ends no claim during a test. */
const LEASE_MS = 600_000

interface Wired {
  readonly queue: Queue<string>
  readonly direct: Queue<string>
  readonly network: TcpProxy
  /** Silences one direction from the next request on that contains `text`. Fulfils when that request has come. */
  holdAt(text: string, direction: Direction): Promise<void>
  /** Resets all connections, and refuses new ones. */
  cut(): Promise<void>
  /** Fulfils when the client has tried the store in vain. Uses another queue, so it changes no request of `queue`. */
  noticeOutage(): Promise<void>
  /** Fulfils when the store has answered `queue` again, and so has had all that the client still held. */
  mend(): Promise<void>
}

async function wire(
  store: Store,
  server: Server,
  finished: Finished,
  options: Partial<QueueOptions<string>> = {},
): Promise<Wired> {
  const rig = new OutageRig(store, finished)
  const requests = new Subject<Buffer>()
  const tap: Tap = { requests: (chunk) => requests.next(chunk), replies: (chunk) => ({ passed: [chunk], cut: false }) }
  const network = await rig.use(startTcpProxy(server.port, () => tap))
  const backend = store.backend(network.port)
  const neighbour = rig.queue(backend, { onWarning() {} })
  const queue = rig.queue(backend, { leaseMs: LEASE_MS, onWarning() {}, ...options })
  const direct = rig.queueAt(server, {}, queue.name)
  // On a slow machine, a first call may run out of time while the store makes its tables.
  await until('the store answers', () => direct.stats().then(Boolean, () => false))
  return {
    queue,
    direct,
    network,
    holdAt: (text, direction) =>
      requests.pipe(first((chunk) => chunk.includes(text))).forEach(() => {
        network.hold(direction)
      }),
    async cut() {
      await network.refuse()
      network.resetAll()
    },
    noticeOutage: () => expect(neighbour.receive({ timeoutMs: 200 })).rejects.toThrow(BackendUnavailableError),
    async mend() {
      network.resume()
      await network.accept()
      await until('the store answers', () => queue.cancel('no such id').then(Boolean, () => false))
    },
  }
}

export async function readyPayloads(queue: Queue<string>): Promise<unknown[]> {
  const payloads: unknown[] = []
  for await (const { payload } of queue.peek()) payloads.push(payload)
  return payloads
}

export type Scenario = (open: (options?: Partial<QueueOptions<string>>) => Promise<Wired>) => Promise<void>

/** Makes a test of each scenario on each store. They mostly wait, so all start at once: Vitest would run only eight. */
export function testOnEachStore(scenarios: ReadonlyMap<string, Scenario>): void {
  const cleanUps: (() => Promise<unknown>)[] = []
  const finished: Finished = (work) => void cleanUps.unshift(work)
  ignorePostgresStalls()
  afterAll(async () => {
    for (const cleanUp of cleanUps) await cleanUp()
  })
  describe.concurrent.each(STORES)('while %s is away', (_, store) => {
    const plays = new Map<string, Promise<void>>()
    beforeAll(async () => {
      const server = await new OutageRig(store, finished).server()
      let opened: Promise<unknown> = Promise.resolve()
      // The clients connect one after the other. A burst of them could keep a slow server from answering in time.
      const open = (options?: Partial<QueueOptions<string>>) => {
        const opening = opened.then(() => wire(store, server, finished, options))
        opened = opening.catch(() => {})
        return opening
      }
      for (const [title, play] of scenarios) plays.set(title, play(open))
      void Promise.allSettled(plays.values())
    })
    it.for([...scenarios.keys()])('%s', (title) => plays.get(title))
  })
}

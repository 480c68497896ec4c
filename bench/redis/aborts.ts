/** The time from an abort to the end of the consumer. */

import { setTimeout as sleep } from 'node:timers/promises'
import { PAYLOAD } from '../messages.js'
import type { Sample, Scenario } from '../scenario.js'
import { scaled, withConnection } from '../trial.js'
import type { Server } from './server.js'
import { now, type Product, type Store } from './store.js'

const ABORTS = 50
/** The time for the consumer to start waiting. */
const SETTLE_MS = 20

export function abortScenarios(server: Server, products: readonly Product[]): Scenario[] {
  const obeying = products.filter(({ signals }) => signals)
  return [
    scenario(server, 'abort: until an idle consumer has stopped', products, (product) => stopIdle(server, product)),
    scenario(server, 'abort: until a consumer has stopped whose handler ends by its signal', obeying, (product) =>
      stopBusy(server, product),
    ),
  ]
}

function scenario(
  server: Server,
  title: string,
  products: readonly Product[],
  run: (product: Product) => Promise<Sample>,
): Scenario {
  const contenders = products.map((product) => ({
    name: product.name,
    run: async () => {
      await server.clear()
      return run(product)
    },
  }))
  return { title, baseline: 'millrace', rounds: 3, contenders }
}

function stopIdle(server: Server, product: Product): Promise<Sample> {
  return stopOften(server, product, async ({ consume }, stop) => {
    const consuming = consume(1, async () => {}, stop.signal)
    await sleep(SETTLE_MS)
    return { consuming }
  })
}

function stopBusy(server: Server, product: Product): Promise<Sample> {
  return stopOften(server, product, async ({ enqueue, consumeAbortably }, stop) => {
    if (consumeAbortably === undefined) throw new Error('a store without signals')
    let begin = () => {}
    const begun = new Promise<void>((resolve) => (begin = resolve))
    const handler = (_: unknown, signal: AbortSignal) =>
      new Promise<void>((_, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason), { once: true })
        begin()
      })
    await enqueue(PAYLOAD)
    const consuming = consumeAbortably(1, handler, stop.signal).catch(() => {})
    await begun
    await sleep(1)
    return { consuming }
  })
}

/** Stops one consumer after the other. `start` fulfils when the consumer can be stopped. */
function stopOften(
  server: Server,
  product: Product,
  start: (store: Store, stop: AbortController) => Promise<{ readonly consuming: Promise<unknown> }>,
): Promise<Sample> {
  return withConnection(product, server.address, async (connection) => {
    const store = await connection.open('bench')
    const latenciesMs: number[] = []
    for (let index = 0; index < scaled(ABORTS); index += 1) {
      const stop = new AbortController()
      const { consuming } = await start(store, stop)
      const began = now()
      stop.abort()
      await consuming
      latenciesMs.push(now() - began)
    }
    return { latenciesMs }
  })
}

/** Messages handled in a second. */
import { consumeAll, fill } from '../messages.js'
import { type Contender, type Sample, type Scenario, timed } from '../scenario.js'
import { scaled, warm, withConnection } from '../trial.js'
import type { Server } from './server.js'
import { BATCH, type Product, type Store } from './store.js'

const BASELINE = 'one transaction per message'

interface Size {
  /** Handlers at once. */
  readonly n: number
  readonly messages: number
  /** How many times the messages of the baseline should be consumed. */
  readonly ratio: number
}

/** Enough messages for a second or two. A shorter run measures the compiler of Node. */
const SIZES: readonly Size[] = [
  { n: 1, messages: 500, ratio: 1.1 },
  { n: 10, messages: 3_000, ratio: 3 },
  { n: 100, messages: 8_000, ratio: 6 },
]

export function claimScenarios(server: Server, products: readonly Product[]): Scenario[] {
  return SIZES.map(({ n, messages, ratio }) => ({
    title: `claim: claim and ack, no-op async handler, n = ${n}`,
    baseline: BASELINE,
    // Each run warms up its own connection.
    isCold: true,
    goal: { contender: 'millrace', ratio },
    contenders: products.map((product) =>
      measured(server, product, messages, (store, count) => consume(store, count, n)),
    ),
  }))
}

function measured(
  server: Server,
  product: Product,
  messages: number,
  run: (store: Store, count: number) => Promise<Sample>,
): Contender {
  return {
    name: product.name,
    run: async () => {
      await server.clear()
      return withConnection(product, server.url, async (connection) => {
        const store = await connection.open('bench')
        return warm(scaled(messages), (count) => run(store, count))
      })
    },
  }
}

async function consume(store: Store, count: number, size: number): Promise<Sample> {
  await fill(count, (payloads) => store.enqueueAll(payloads), BATCH)
  return timed(count, () => consumeAll(store.consume, size, count))
}

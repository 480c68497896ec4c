/** Messages enqueued and messages handled in a second. */
import { consumeAll, fill, PAYLOAD, type Payload } from '../messages.js'
import { type Contender, type Sample, type Scenario, timed } from '../scenario.js'
import { scaled } from '../trial.js'
import { type Durability, type Product, type Store, temporaryStore, withStore } from './store.js'

const BATCH = 100

/** One run of `count` messages on a new store. */
type Run = (store: Store, count: number) => Promise<Sample>

export function enqueueScenarios(products: readonly Product[], durability: Durability): Scenario[] {
  return [
    scenario(`${durability}: enqueue, each awaited`, products, durability, 2_000, enqueueOneByOne),
    scenario(`${durability}: enqueue, batches of ${BATCH}`, products, durability, 20_000, enqueueBatches),
  ]
}

export function claimScenarios(products: readonly Product[], durability: Durability): Scenario[] {
  const title = `${durability}: claim and ack, no-op async handler`
  const inLanes = (lanes: number, count: number, peer: string, ratio: number): Scenario => {
    const hasGoal = durability === 'normal' && products.some(({ name }) => name === peer)
    return {
      title: `${title}, ${lanes} ${lanes === 1 ? 'lane' : 'lanes'}`,
      contenders: products.map((product) => onOneStore(product, durability, count, consumeFilled(lanes))),
      staysWarm: true,
      ...(hasGoal ? { baseline: peer, goal: { contender: 'millrace', ratio } } : { baseline: 'millrace' }),
    }
  }
  return [
    inLanes(1, durability === 'full' ? 2_000 : 4_000, 'plainjob', 1),
    inLanes(10, 10_000, 'by hand', 0.5),
    inLanes(100, 20_000, 'by hand', 0.5),
  ]
}

function countFor({ most }: Product, count: number): number {
  return scaled(Math.min(count, most ?? count))
}

/** Keeps its file open through all rounds, as a worker does. */
function onOneStore(product: Product, durability: Durability, count: number, run: Run): Contender {
  let store: Store
  return {
    name: product.name,
    async setUp() {
      store = await temporaryStore(product, durability)
    },
    run: () => run(store, countFor(product, count)),
    tearDown: async () => void (await store?.close()),
  }
}

function scenario(title: string, products: readonly Product[], durability: Durability, count: number, run: Run) {
  const contenders = products.map((product) => ({
    name: product.name,
    run: () => withStore(product, durability, (store) => run(store, countFor(product, count))),
  }))
  return { title, baseline: 'millrace', contenders }
}

function enqueueOneByOne({ enqueue }: Store, count: number): Promise<Sample> {
  return timed(count, async () => {
    for (let index = 0; index < count; index += 1) await enqueue(PAYLOAD)
  })
}

function enqueueBatches({ enqueueAll }: Store, count: number): Promise<Sample> {
  const payloads = new Array<Payload>(BATCH).fill(PAYLOAD)
  return timed(count, async () => {
    for (let index = 0; index < count; index += BATCH) await enqueueAll(payloads)
  })
}

function consumeFilled(size: number): Run {
  return async (store, count) => {
    await fill(count, store.enqueueAll)
    return timed(count, () => consumeAll(store.consume, size, count))
  }
}

/** Messages enqueued and messages handled in a second. */
import { consumeAll, fill, PAYLOAD, type Payload } from '../messages.js'
import { type Contender, type Sample, type Scenario, timed } from '../scenario.js'
import { MANY_ROUNDS, scaled } from '../trial.js'
import { type Durability, type Product, type Store, temporaryStore, withStore } from './store.js'

const BATCH = 100

/** One run of `count` messages. */
type Run = (store: Store, count: number) => Promise<Sample>

export function enqueueScenarios(products: readonly Product[], durability: Durability): Scenario[] {
  const coldAndWarm = (title: string, count: number, run: Run, ratio?: number): Scenario[] => [
    {
      title: `${durability}: enqueue, ${title}, cold`,
      contenders: products.map((product) => onNewStores(product, durability, count, run)),
      ...beside(products, 'plainjob'),
    },
    {
      title: `${durability}: enqueue, ${title}, warm`,
      contenders: products.map((product) => onOneStore(product, durability, count, run)),
      staysWarm: true,
      ...(ratio && { rounds: MANY_ROUNDS }),
      ...beside(products, 'plainjob', ratio),
    },
  ]
  return [
    ...coldAndWarm('each awaited', 2_000, enqueueOneByOne, 0.6),
    ...coldAndWarm(`batches of ${BATCH}`, 20_000, enqueueBatches),
  ]
}

export function claimScenarios(products: readonly Product[], durability: Durability): Scenario[] {
  const inLanes = (lanes: number, count: number, peer: string, ratio: number): Scenario => ({
    title: `${durability}: claim and ack, no-op async handler, ${lanes} ${lanes === 1 ? 'lane' : 'lanes'}, warm`,
    contenders: products.map((product) => onOneStore(product, durability, count, consumeFilled(lanes))),
    staysWarm: true,
    ...(durability === 'normal' ? beside(products, peer, ratio) : { baseline: 'millrace' }),
  })
  return [
    inLanes(1, durability === 'full' ? 2_000 : 4_000, 'plainjob', 1),
    inLanes(10, 10_000, 'by hand', 0.5),
    inLanes(100, 20_000, 'by hand', 0.5),
  ]
}

/** Makes a peer the baseline, if it is installed. */
function beside(products: readonly Product[], peer: string, ratio?: number): Pick<Scenario, 'baseline' | 'goal'> {
  if (!products.some(({ name }) => name === peer)) return { baseline: 'millrace' }
  return { baseline: peer, goal: ratio ? { contender: 'millrace', ratio } : undefined }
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

/** Opens a new file in each round, as a script does. */
function onNewStores(product: Product, durability: Durability, count: number, run: Run): Contender {
  return {
    name: product.name,
    run: () => withStore(product, durability, (store) => run(store, countFor(product, count))),
  }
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

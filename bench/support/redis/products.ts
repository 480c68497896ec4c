import { beeQueue } from './bee-queue.js'
import { bullmq } from './bullmq.js'
import { byHand } from './by-hand.js'
import { millrace } from './millrace.js'
import type { Product } from './store.js'

/** The installed contenders. The one written by hand is the ceiling. */
export async function products(): Promise<Product[]> {
  const peers = await Promise.all([bullmq(), beeQueue()])
  return [millrace, byHand, ...peers.filter((peer) => peer !== undefined)]
}

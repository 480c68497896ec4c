import { byHand } from './by-hand.js'
import { millrace } from './millrace.js'
import { plainjob } from './plainjob.js'
import type { Product } from './store.js'

/** The installed contenders. */
export async function products(): Promise<Product[]> {
  const peer = await plainjob()
  return peer ? [millrace, byHand, peer] : [millrace, byHand]
}

import { LAST_RELEASE } from '../release/last.js'
import { durableMillrace, millrace } from './millrace.js'
import { dbos, graphileWorker, pgBoss } from './peers.js'
import { importRelease } from './release.js'

export const PRODUCTS = {
  millrace: millrace('plain'),
  'millrace with prefetch': millrace('plain', { prefetchOf: (lanes) => lanes + 1 }),
  'millrace with prefetch 1': millrace('plain', { prefetchOf: () => 1 }),
  'millrace, refilled': millrace('refilled', { refills: true }),
  'millrace, refilled with keys': millrace('refilled_keys', { refills: true, hasKeys: true }),
  'millrace run.do': durableMillrace('do'),
  'millrace run.step': durableMillrace('step'),
  [LAST_RELEASE]: millrace('released', { library: importRelease }),
  'pg-boss': pgBoss,
  'graphile-worker': graphileWorker({ hasBatches: false }),
  'graphile-worker with batches': graphileWorker({ hasBatches: true }),
  DBOS: dbos,
}

export type ProductName = keyof typeof PRODUCTS

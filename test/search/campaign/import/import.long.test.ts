/** A small import campaign. It bounds no time: the leases are long, and the test ends that of a killed process. */
import { expect, it } from 'vitest'
import { bundled } from '../../../support/bundled.ts'
import type { Target } from '../../../support/campaign-target.ts'
import { STEADY } from '../../../support/child.ts'
import { endLeases } from '../../../support/end-leases.ts'
import { HANG_MS } from '../../../support/real-time.ts'
import { scaled } from '../../../support/scale.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { IMPORT_STORES, IMPORT_WORKER, type ImportPlan, playImport } from './round.ts'

ignoreStalls()

const program = await bundled(IMPORT_WORKER)

const PLAN: ImportPlan = {
  rows: scaled(20_000),
  badRows: 20,
  stops: 3,
  kills: 2,
  leaseMs: 600_000,
  maxLossMs: Number.POSITIVE_INFINITY,
  nodeFlags: [STEADY],
  afterKill: (target) => endLeases(urlOf(target)),
}

function urlOf(target: Target): string {
  if (target.kind === 'redis') return `redis://${target.options.host}:${target.options.port}`
  return target.kind === 'sqlite' ? `sqlite:${target.path}` : target.url
}

it.each(IMPORT_STORES)(
  'an import on %s saves each good row and sets each bad row aside once, through stops and kills',
  async (store) => {
    const { violations } = await playImport(store, 1 + IMPORT_STORES.indexOf(store), program, PLAN)
    expect(violations).toEqual([])
  },
  scaled(4 * HANG_MS),
)

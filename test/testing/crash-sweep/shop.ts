/** The fake services of the tests of the crash sweep. */
import type { FakeHelpers } from 'millrace/testing'
import type { Run } from 'millrace/workflow'

export const DAY = 86_400_000

export function fakes({ effect, sleep }: FakeHelpers) {
  const rows = new Set<string>()
  return {
    rows,
    insert: (row: string) =>
      effect(`insert ${row}`, {}, () => {
        if (rows.has(row)) throw new Error(`${row} exists`)
        rows.add(row)
      }),
    effect,
    sleep,
    charge: (cents: number, key?: string) =>
      effect(`charge ${cents}`, { key, undoneBy: `refund ${cents}` }, () => 'p-1'),
    refund: (cents: number, key?: string) => effect(`refund ${cents}`, { key }),
    mail: (text: string, key?: string) => effect(`mail ${text}`, { key }),
  }
}

export type Shop = ReturnType<typeof fakes>

/** A payment without a mistake. */
export function pay(run: Run, shop: Shop, cents = 10, key = run.uuid()): Promise<string> {
  run.undo('refund', () => shop.refund(cents, key))
  return run.do('charge', () => shop.charge(cents, key))
}

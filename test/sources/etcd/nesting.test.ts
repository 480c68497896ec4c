import type { IRequestOp } from 'etcd3'
import { expect, it } from 'vitest'
import { nested } from '../../../src/sources/etcd/client/nesting.ts'

const innerOf = (op: IRequestOp) => op.request_txn?.success as IRequestOp[] | undefined
const leavesOf = (ops: IRequestOp[]): IRequestOp[] =>
  ops.flatMap((op) => (op.request_txn ? leavesOf(innerOf(op) ?? []) : op))
const widthOf = (ops: IRequestOp[]): number => ops.length + Math.max(0, ...ops.map((op) => widthOf(innerOf(op) ?? [])))

it.each([60, 61, 116, 3_944, 3_945, 20_000])(
  '%i operations keep their order, fit the server, and show it a put',
  (count) => {
    for (const put of [0, 1, count >> 1, count - 1]) {
      const ops: IRequestOp[] = Array.from({ length: count }, (_, at) => (at === put ? { request_put: {} } : {}))
      const top = nested(ops)
      const leaves = leavesOf(top)
      expect(leaves.length === count && leaves.every((op, at) => op === ops[at])).toBe(true)
      expect(widthOf(top)).toBeLessThanOrEqual(128)
      expect(top).toContain(ops[put])
    }
  },
)

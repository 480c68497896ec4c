/**
 * Fits any number of ops (gets, puts and deletes) into one transaction, as transactions within it.
 *
 * The server takes 128 ops on each path through a transaction, and adds up the widest branch of each level.
 */
import type { IRequestOp, IResponseOp } from 'etcd3'

const TOP_WIDTH = 60
const INNER_WIDTH = 128 - TOP_WIDTH

/** Keeps the order, and leaves the first put at the top. Up to 3.6, etcd holds only the puts at the top against its quota. */
export function nested(ops: readonly IRequestOp[]): IRequestOp[] {
  if (ops.length <= TOP_WIDTH) return [...ops]
  const put = Math.max(
    0,
    ops.findIndex((op) => op.request_put),
  )
  const size = Math.ceil(ops.length / (TOP_WIDTH - 2))
  const before = chunksOf(ops.slice(0, put), size)
  const after = chunksOf(ops.slice(put + 1), size)
  return [...before.map(innerTxn), ...ops.slice(put, put + 1), ...after.map(innerTxn)]
}

/** The responses to nested ops, in their order. A response has only one of its fields, whatever its type says. */
export function flattened(responses: readonly IResponseOp[], flat: IResponseOp[] = []): IResponseOp[] {
  for (const one of responses) {
    if (one.response_txn) flattened(one.response_txn.responses, flat)
    else flat.push(one)
  }
  return flat
}

function innerTxn(ops: IRequestOp[]): IRequestOp {
  return txnOf(ops.length <= INNER_WIDTH ? ops : chunksOf(ops, INNER_WIDTH / 2).map(txnOf))
}

function txnOf(success: IRequestOp[]): IRequestOp {
  return { request_txn: { compare: [], success, failure: [] } }
}

function chunksOf<T>(items: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size))
}

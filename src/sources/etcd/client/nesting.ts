/**
 * Works around etcd's limit of 128 operations per transaction, by grouping gets, puts and deletes into nested
 * transactions. `EtcdClient.txn` nests each request, and flattens the response.
 *
 * Nesting helps because etcd does not count all nested operations. It only adds up the largest transaction at each
 * level. For example, 60 nested transactions of 68 operations each count as 128.
 */
import type { IRequestOp, IResponseOp } from 'etcd3'

const TOP_WIDTH = 60
const INNER_WIDTH = 128 - TOP_WIDTH

/**
 * Nests the operations if there are too many, in their original order. The first put stays at the top level, because
 * etcd up to 3.6 checks its storage quota only for top-level puts.
 */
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

/**
 * Flattens the responses of nested transactions into one list, in order. Each response has only one of its fields set,
 * although its type declares all of them.
 */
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

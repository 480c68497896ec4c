/** Helpers with which the etcd upgrade reads single keys, whole ranges, and the index of an old queue. */

import type { EtcdClient, KeyValue } from '../../sources/etcd/client/client.ts'
import { endOf, type Keys } from '../../sources/etcd/records.ts'
import { INDEX, isOld } from './old-format.ts'

const ROWS_AT_ONCE = 1_000

/** Reads the given keys in one transaction, so that the values are consistent. */
export async function readKeys(client: EtcdClient, keys: readonly string[]): Promise<(KeyValue | undefined)[]> {
  const { found } = await client.txn(
    [],
    keys.map((get) => ({ get })),
    [],
  )
  return found.map(([first]) => first)
}

/** All keys that begin with a prefix, page by page. */
export async function* readRange(client: EtcdClient, prefix: string): AsyncGenerator<KeyValue> {
  for (let get = prefix; ;) {
    const { found } = await client.txn([], [{ get, end: endOf(prefix), limit: ROWS_AT_ONCE }], [])
    const [rows = []] = found
    yield* rows
    if (rows.length < ROWS_AT_ONCE) return
    get = `${rows.at(-1)?.key}\0`
  }
}

/**
 * Reads the old index of a queue: the values that record the state and the position of each message. They contain no
 * payloads.
 */
export async function readIndex(client: EtcdClient, { root }: Keys): Promise<KeyValue[]> {
  const index: KeyValue[] = []
  for (const letter of INDEX) {
    for await (const row of readRange(client, root + letter)) if (isOld(row.value)) index.push(row)
  }
  return index
}

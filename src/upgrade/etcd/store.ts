/**
 * The etcd implementation of `OldStore`, which `upgrade()` loads for an etcd backend. It finds the queues in format 1,
 * and converts them one after another.
 *
 *   conversion.ts   the phases of converting one queue, and why an interruption loses nothing
 *   batch.ts        writes the current format
 *   old-format.ts   parses the old format
 *   reading.ts      reads keys and ranges
 */
import { isRequest } from '../../contract/reserved/names.ts'
import type { EtcdBackend } from '../../sources/etcd/backend.ts'
import type { EtcdClient } from '../../sources/etcd/client/client.ts'
import { hasOldFormat } from '../../sources/etcd/keyspace/format.ts'
import { decode, type Head, Keys, OLD_VERSION, VERSION } from '../../sources/etcd/records.ts'
import type { FoundQueue, OldStore } from '../old-store.ts'
import { Conversion } from './conversion.ts'
import { listAll } from './old-format.ts'
import { readIndex, readKeys } from './reading.ts'

export function oldStoreOf(backend: EtcdBackend): OldStore {
  const client = backend.openClient()
  return {
    async inspect() {
      const queues: FoundQueue[] = []
      for (const name of await backend.queueNames()) {
        const keys = new Keys(name)
        if (await needsUpgrade(client, keys)) queues.push(await inspectQueue(client, keys))
      }
      return queues.length > 0 ? { from: OLD_VERSION, to: VERSION, queues } : undefined
    },

    async *convert(queues) {
      for (const { name } of queues) {
        for await (const done of new Conversion(client, new Keys(name)).run()) yield { queue: name, done, renamed: 0 }
      }
    },
  }
}

async function needsUpgrade(client: EtcdClient, keys: Keys): Promise<boolean> {
  const found = await readKeys(client, [keys.head, keys.oldMeta, keys.oldArrivals])
  const get = (key: string) => found.find((each) => each?.key === key)?.value
  const head = get(keys.head)
  return hasOldFormat(get, keys) || (head !== undefined && decode<Head>(head).value.v === OLD_VERSION)
}

async function inspectQueue(client: EtcdClient, keys: Keys): Promise<FoundQueue> {
  const all = listAll(await readIndex(client, keys), keys, false)
  const messages = all.filter(({ state }) => state !== 'ended')
  const reservedId = messages.find(({ id }) => isRequest(id))?.id
  return { name: keys.queue, messages: messages.length, outcomes: all.length - messages.length, reservedId }
}

/** Millrace's own script, called bare through ioredis. The gap to Millrace is the cost of the library. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { recordIn } from '../../src/sources/redis/calls/records.js'
import { hexOf } from '../../src/sources/redis/calls/tokens.js'
import { keysOf, prefixOf } from '../../src/sources/redis/keys.js'
import { SOURCE } from '../../src/sources/redis/source.js'
import type { Payload } from '../messages.js'
import { millrace } from './millrace.js'
import { LEASE_MS, type Product, type Store } from './store.js'

/** As long as a real session, and a real consumer's name. */
const SESSION = 's'.repeat(16)
const LABEL = `-${SESSION}\t${'c'.repeat(16)}\n`

type Step = readonly [verb: string, ...args: (string | number)[]]
type Claimed = [fence: number, leaseEnd: number, nextDueMs: number | null, ids: Buffer[], records: Buffer[]]

/** Only enqueues single messages, and consumes with one lane. Millrace makes the queue, and fills it. */
export const bareScript: Product = {
  name: 'our own script, called bare through ioredis',
  async connect(address) {
    const connection = await millrace.connect(address)
    const client = new Redis(address)
    const hash = String(await client.script('LOAD', SOURCE))
    return {
      open: async (queue) => ({ ...(await connection.open(queue)), ...bareStore(client, hash, queue) }),
      async close() {
        client.disconnect()
        await connection.close()
      },
    }
  },
}

function bareStore(client: Redis, hash: string, queue: string): Pick<Store, 'enqueue' | 'consume'> {
  const keys = keysOf(prefixOf({ keyPrefix: '', hashTag: undefined }, queue))
  let seq = 0

  /** `lua/run.lua` describes the arguments. */
  function call(...steps: Step[]): Promise<unknown[]> {
    const all: (string | number)[] = [hash, keys.length, ...keys, `a:${SESSION}`, seq + 1, 0]
    for (const [verb, ...args] of steps) {
      seq += 1
      all.push(verb, seq, args.length, ...args)
    }
    return client.callBuffer('evalsha', all) as Promise<unknown[]>
  }

  return {
    enqueue: (payload) => call(['fast_enqueue', 0, `${SESSION}${seq}`, JSON.stringify(payload)]),
    async consume(_, handler, signal) {
      let acks: Step[] = []
      while (!signal.aborted) {
        const [fence, , , [id], [record]] = (await call(...acks, ['fast_claim', 1, LEASE_MS, LABEL])).at(-1) as Claimed
        acks = []
        if (!record) await sleep(1)
        else {
          const { bytes, size } = recordIn(record)
          await handler(JSON.parse(bytes.toString()) as Payload)
          acks = [['fast_ack', size, `${hexOf(fence)}${LABEL}${id}`]]
        }
      }
      if (acks.length > 0) await call(...acks)
    },
  }
}

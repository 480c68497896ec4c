/** Millrace's own script, called bare through ioredis. The gap to Millrace is the cost of the library. */
import { Redis } from 'ioredis'
import { keysOf, prefixOf } from '../../../src/sources/redis/keys.js'
import { SOURCE } from '../../../src/sources/redis/source.js'
import { millrace } from './millrace.js'
import type { Product, Store } from './store.js'

/** As long as a real session. */
const SESSION = 's'.repeat(16)

type Step = readonly [verb: string, ...args: (string | number)[]]

/** Only enqueues single messages. Millrace makes the queue. */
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

function bareStore(client: Redis, hash: string, queue: string): Pick<Store, 'enqueue'> {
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
  }
}

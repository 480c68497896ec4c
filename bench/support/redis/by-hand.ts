/** A queue written by hand: one connection and one script, without the code that a library needs. */

import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import type { Consume, Payload } from '../messages.js'
import { LEASE_MS, type Product, type Store } from './store.js'

/** The poll interval while nothing is ready. */
const POLL_MS = 1

const SCRIPT = readFileSync(new URL('by-hand.lua', import.meta.url), 'utf8')
const KEYS = 4

/** Ids and payloads, alternating. */
type Claims = readonly string[]

interface Scripted extends Redis {
  messages(...args: readonly (string | number)[]): Promise<Claims>
}

/** Acks the handled messages and claims as many again, in one call. */
export const byHand: Product = {
  name: 'by hand',
  async connect(address) {
    const client = new Redis({ ...address, scripts: { messages: { lua: SCRIPT, numberOfKeys: KEYS } } })
    await client.ping()
    return {
      open: async (queue) => new Messages(client as Scripted, queue).store(),
      close: async () => client.disconnect(),
    }
  },
}

class Messages {
  readonly #client: Scripted
  readonly #keys: readonly string[]

  constructor(client: Scripted, queue: string) {
    this.#client = client
    this.#keys = ['ready', 'payloads', 'claims', 'fences'].map((name) => `{${queue}}:${name}`)
  }

  store(): Store {
    return {
      enqueue: (payload) => this.#call('enqueue', JSON.stringify(payload)),
      enqueueAll: (payloads) => this.#call('enqueue', ...payloads.map((payload) => JSON.stringify(payload))),
      consume: this.#consume,
      claim: async () => {
        const claims = await this.#claim(1)
        if (claims.length === 0) throw new Error('nothing is ready')
        return () => this.#claim(0, claims)
      },
    }
  }

  readonly #consume: Consume<Payload> = async (size, handler, signal) => {
    let claims: Claims = []
    while (!signal.aborted) {
      claims = await this.#claim(size, claims)
      if (claims.length === 0) await sleep(POLL_MS)
      else await Promise.all(payloadsOf(claims).map(handler))
    }
    await this.#claim(0, claims)
  }

  #claim(size: number, done: Claims = []): Promise<Claims> {
    return this.#call('claim', size, LEASE_MS, ...tokensOf(done))
  }

  #call(...args: readonly (string | number)[]): Promise<Claims> {
    return this.#client.messages(...this.#keys, ...args)
  }
}

function payloadsOf(claims: Claims): Payload[] {
  return claims.flatMap((text, index) => (index % 2 === 1 ? [JSON.parse(text)] : []))
}

function tokensOf(claims: Claims): string[] {
  return claims.filter((_, index) => index % 2 === 0)
}

/** A worker process of the bench of PostgreSQL. It answers each request with its counters. */
import { randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Stop } from './product.js'
import { PRODUCTS } from './products.js'
import type { Counters, Request } from './workers.js'

let handled = 0
let stop: Stop | undefined

async function answer(request: Request): Promise<void> {
  if (request.kind === 'stop') await stop?.()
  if (request.kind === 'start') {
    const { product, url, lanes, failsEach, handlerMs } = request
    handled = 0
    stop = await PRODUCTS[product].work(url, lanes, async () => {
      if (handlerMs) await sleep(randomInt(...handlerMs))
      handled += 1
      if (failsEach && handled % failsEach === 0) throw new Error('a failure of the bench')
    })
  }
  const { user, system } = process.cpuUsage()
  process.send?.({ handled, cpuUs: user + system } satisfies Counters)
}

process.on('message', (request: Request) => void answer(request))
process.on('disconnect', () => process.exit())

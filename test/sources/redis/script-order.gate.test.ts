/** Three servers stand for the nodes of a cluster. The test holds back their replies, and chooses whose next reply arrives. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Script } from '../../../src/sources/redis/calls/script.ts'
import type { RedisClient } from '../../../src/sources/redis/client.ts'
import { freshServer, inspect } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { gate, tick } from '../../support/wait.ts'

ignoreStalls()

const NODES = [0, 1, 2]
const nodeNumbers = (length: number) => fc.array(fc.constantFrom(...NODES), { minLength: length, maxLength: length })

it('nodes that do not know the script run their calls in order, whichever node answers first', async () => {
  const nodes = await Promise.all(NODES.map(async () => inspect(await freshServer())))

  const keepsOrder = async (targets: number[], turns: number[]) => {
    await Promise.all(nodes.flatMap((redis) => [redis.script('FLUSH'), redis.del('ran')]))
    const held = NODES.map((): (() => Promise<unknown>)[] => [])
    const clientOf = (node: number) => ({
      callBuffer(command: string, ...args: never[]) {
        const reply = nodes[node]?.callBuffer(command, ...args) as Promise<unknown>
        const { promise, open, fail } = gate<unknown>()
        reply.catch(() => {})
        held[node]?.push(() => reply.then(open, fail))
        return promise
      },
    })
    const script = new Script("return redis.call('RPUSH', KEYS[1], ARGV[1])")
    const calls = targets.map((node, index) => script.run(clientOf(node) as unknown as RedisClient, ['ran'], [index]))
    while (held.some(({ length }) => length > 0)) {
      await held[turns.pop() ?? held.findIndex(({ length }) => length > 0)]?.shift()?.()
      await tick()
    }
    await Promise.all(calls)
    for (const [node, redis] of nodes.entries()) {
      const expected = targets.flatMap((target, index) => (target === node ? [`${index}`] : []))
      expect(await redis.lrange('ran', 0, -1)).toEqual(expected)
    }
  }

  await fc.assert(fc.property(nodeNumbers(9), nodeNumbers(20), keepsOrder), { seed: 1, numRuns: 60 })
})

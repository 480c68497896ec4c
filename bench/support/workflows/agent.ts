/** The bytes that one run of an agent moves to and from Redis. Each turn has a reply of 8 kB, and then four tools at once. */
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { redisBackend } from 'millrace/redis'
import { type Run, Workflow } from 'millrace/workflow'
import { numberIn } from '../../../test/support/servers/redis-info.js'
import { Server } from '../redis/server.js'
import type { Sample } from '../scenario.js'
import { numbers } from './flows.js'

const REPLY_BYTES = 8_000
const TOOL_BYTES = 200
const TOOLS = 4

async function answer(bytes: number): Promise<string> {
  return randomBytes(bytes / 2).toString('hex')
}

/** Fulfils with the length of the conversation. */
async function converse(run: Run, turns: number): Promise<number> {
  const texts: string[] = []
  for (let turn = 0; turn < turns; turn += 1) {
    texts.push(await run.do('model', () => answer(REPLY_BYTES)))
    texts.push(...(await Promise.all(numbers(TOOLS).map(() => run.do('tool', () => answer(TOOL_BYTES))))))
  }
  return texts.join('').length
}

export async function trafficOfAgent(turns: number): Promise<Sample> {
  const server = await Server.start()
  const backend = redisBackend({ ...server.address })
  const agent = new Workflow<number, number>('agent', { backend })
  const stop = new AbortController()
  const working = agent.work((run, count) => converse(run, count), { signal: stop.signal })
  const runAgent = async (count: number) => agent.outcome((await agent.start(count)).id)
  // The first run loads the script, whose bytes would flatter the ratio.
  await runAgent(1)
  await server.admin.config('RESETSTAT')
  assert.deepEqual(await runAgent(turns), { state: 'done', result: turns * (REPLY_BYTES + TOOLS * TOOL_BYTES) })
  const info = await server.info()
  stop.abort()
  await working
  await backend.close()
  await server.stop()
  const read = numberIn(info, 'total_net_output_bytes')
  const moved = read + numberIn(info, 'total_net_input_bytes')
  return { amounts: { 'kB to and from Redis': moved / 1_000, 'kB from Redis': read / 1_000 } }
}

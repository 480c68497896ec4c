/**
 * Runs of three steps on Redis, beside the flows of BullMQ. Each step gets the result of the one before.
 *
 * Words choose the scenarios: `steps '100 kB'`. `--beside COMMIT` adds an earlier build, and `--beside last` the last release.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { cpuUsOf } from '../test/support/servers/redis-info.ts'
import { installPeers, installServers } from './support/peers.ts'
import { Server } from './support/redis/server.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { Remote } from './support/remote.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Scenario } from './support/scenario.ts'
import type { Verbs } from './support/steps/contender-process.ts'
import { chosen, scaled } from './support/trial.ts'

const STEPS = 3
const LANES = 16

const { values: options, positionals: words } = parseArgs({
  options: { beside: { type: 'string' } },
  allowPositionals: true,
})
const commit = options.beside === 'last' ? LAST_RELEASE : options.beside
const roots = { Millrace: ROOT, ...(commit && { [`Millrace of ${commit}`]: buildInTemp(commit) }), BullMQ: undefined }

/** Has its own server, so that it does not pay for the upkeep of another. */
function contender(name: string, root: string | undefined, resultBytes: number, runs: number): Contender {
  let server: Server
  let remote: Remote<Verbs>
  const serverCpuUs = async (): Promise<number> => cpuUsOf(await server.info())
  return {
    name,
    async setUp() {
      server = await Server.start()
      remote = new Remote(new URL('support/steps/contender-process.ts', import.meta.url), name)
      await remote.ask('open', { address: server.address, root, steps: STEPS, lanes: LANES, resultBytes })
    },
    async run() {
      const [serverBefore, began] = [await serverCpuUs(), performance.now()]
      const nodeUs = await remote.ask('run', runs)
      const [elapsedMs, serverUs] = [performance.now() - began, (await serverCpuUs()) - serverBefore]
      const operations = runs * STEPS
      const amounts = { 'server CPU µs per operation': serverUs / operations }
      return { operations, elapsedMs, cpuUs: nodeUs + serverUs, amounts }
    },
    async tearDown() {
      await remote.end()
      await server.stop()
    },
  }
}

function scenario(size: string, resultBytes: number, runs: number): Scenario {
  return {
    title: `results of ${size}`,
    baseline: 'BullMQ',
    contenders: Object.entries(roots).map(([name, root]) => contender(name, root, resultBytes, scaled(runs))),
  }
}

installPeers()
installServers()
await runBench({
  title: `Runs of ${STEPS} steps on Redis, with ${LANES} lanes for the starts and for each worker`,
  payload: 'JSON with one text of random words, in ASCII',
  durability: 'no persistence',
  packages: ['millrace', 'bullmq'],
  notes: [
    'An operation is one step. Its CPU time is that of Node and the server together, and includes the start of its run.',
    'Both libraries keep their finished work, as they do by default.',
  ],
  scenarios: chosen([scenario('200 B', 200, 2_000), scenario('100 kB', 100_000, 100)], words),
})

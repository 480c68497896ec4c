// Sources on SQS, RabbitMQ and JetStream, beside sqs-consumer and plain loops on the clients.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { consume } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { numbers, type Rig, type RigQueue } from '../test/support/broker/rigs/rig.js'
import type { BrokerServer } from '../test/support/servers/brokers.js'
import { runBench } from './support/runner.js'
import type { Contender, Scenario } from './support/scenario.js'
import { chosen, ROUNDS, scaled } from './support/trial.js'

execFileSync(process.execPath, ['scripts/setup.mjs', '--brokers'], { stdio: 'inherit' })
const { RIGS } = await import('../test/support/broker/rigs/all.js')

type Handler = (payload: number) => Promise<unknown>
type Work = (queue: RigQueue, count: number, handle: Handler) => Promise<void>

/** The most that sqs-consumer runs at once. */
const LANES = 10
const HANDLERS: Readonly<Record<string, Handler>> = {
  'even handlers of 10 ms': () => sleep(10),
  'uneven handlers of 5 ms, and each tenth of 50 ms': (payload) => sleep(payload % 10 === 0 ? 50 : 5),
  'empty handlers': async () => {},
}
const servers = new Map<Rig, BrokerServer>()

const withMillrace: Work = async ({ broker }, count, handle) => {
  const source = brokerSource<number>('bench', broker)
  let left = count
  await consume(
    source,
    async ({ payload }) => {
      await handle(payload)
      if (--left === 0) void source.stop()
    },
    { concurrency: LANES },
  )
}

/** The time ends with the last handler, because a stop awaits a long poll. */
function contender(name: string, work: Work, rig: Rig, operations: number, handle: Handler): Contender {
  return {
    name,
    async run() {
      const server = servers.get(rig) ?? (await rig.start())
      servers.set(rig, server)
      const queue = await rig.open(server.port, randomUUID(), 30_000)
      await queue.send(numbers(operations))
      const beganAt = performance.now()
      let elapsedMs = 0
      await work(queue, operations, async (payload) => {
        await handle(payload)
        elapsedMs = performance.now() - beganAt
      })
      await queue.close()
      return { operations, elapsedMs }
    },
  }
}

function scenariosOf(rig: Rig): Scenario[] {
  const isSqs = rig.name === 'SQS'
  const baseline = isSqs ? 'sqs-consumer' : 'plain loop'
  return Object.entries(HANDLERS).map(([title, handle]) => {
    const isEmpty = title.startsWith('empty')
    const count = scaled((isSqs ? 200 : 600) * (isEmpty ? 5 : 1))
    return {
      title: `${rig.name}: ${title}`,
      baseline,
      goal: isEmpty ? undefined : { contender: 'millrace', ratio: isSqs ? 1 : 0.8 },
      staysWarm: true,
      contenders: [
        contender('millrace', withMillrace, rig, count, handle),
        contender(baseline, (queue, total, each) => queue.plainLoop(total, LANES, each), rig, count, handle),
      ],
    }
  })
}

await runBench({
  title: 'brokers',
  payload: 'a number',
  durability: 'files on RabbitMQ and JetStream, none on the emulator of SQS',
  packages: ['millrace'],
  notes: [`${LANES} lanes. test/support/clients/package.json has the versions of the clients.`],
  rounds: ROUNDS,
  scenarios: chosen(RIGS.flatMap(scenariosOf)),
})
for (const server of servers.values()) await server.stop()

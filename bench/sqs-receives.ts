// The receives and deletes that SQS would bill, beside those of sqs-consumer: idle, and in backlogs of standard and FIFO queues.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { consume } from 'millrace'
import { brokerSource, type SqsOptions, sqs } from 'millrace/broker'
import { numbers } from '../test/support/broker/rigs/rig.ts'
import type { SqsQueue } from '../test/support/broker/rigs/sqs.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Scenario } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'

execFileSync(process.execPath, ['scripts/setup.mjs', '--brokers'], { stdio: 'inherit' })
const { openSqs, sqsRig } = await import('../test/support/broker/rigs/sqs.ts')

type Handler = (payload: number) => Promise<unknown>
type Work = (queue: SqsQueue, count: number, handle: Handler) => Promise<void>

interface Load {
  readonly count: number
  readonly handle: Handler
  /** Makes a FIFO queue. */
  readonly groups?: number
  /** The messages come only after this time. */
  readonly idleMs?: number
}

const LANES = 10
/** The default of sqs-consumer. */
const WAIT_MS = 20_000
const even: Handler = () => sleep(10)
const LOADS: Readonly<Record<string, Load>> = {
  'idle for 30 s, and then one message': { count: 1, handle: even, idleMs: scaled(30_000) },
  'standard queue, empty handlers': { count: scaled(1_000), handle: async () => {} },
  'standard queue, even handlers of 10 ms': { count: scaled(1_000), handle: even },
  'standard queue, uneven handlers of 5 ms, and each tenth of 50 ms': {
    count: scaled(1_000),
    handle: (payload) => sleep(payload % 10 === 0 ? 50 : 5),
  },
  'FIFO queue, one group': { count: scaled(200), handle: even, groups: 1 },
  'FIFO queue, 100 groups': { count: scaled(1_000), handle: even, groups: 100 },
}
const server = await sqsRig.start()

function withMillrace(options: SqsOptions = {}): Work {
  return async ({ client, url, send }, count, handle) => {
    const source = brokerSource<number>('bench', sqs(client, url, { waitMs: WAIT_MS, ...options }))
    let left = count
    let stopping: Promise<unknown> | undefined
    function onHandled(): void {
      // One more message ends the long wait, which the stop would await.
      if (--left === 0) stopping = Promise.all([source.stop(), send(['0'])])
    }
    await consume(source, ({ payload }) => handle(payload).then(onHandled), { concurrency: LANES })
    await stopping
  }
}

function contender(name: string, work: Work, { count, handle, groups, idleMs }: Load): Contender {
  return {
    name,
    async run() {
      const queue = await openSqs(server.port, `${groups ? 'fifo' : 'standard'}-${randomUUID()}`, groups)
      let [receives, deletes, outOfOrder] = [0, 0, 0]
      queue.client.middlewareStack.add(
        <Call, Answer>(next: (call: Call) => Answer, { commandName }: { commandName?: string }) =>
          (call: Call) => {
            if (commandName === 'ReceiveMessageCommand') receives += 1
            if (commandName?.startsWith('DeleteMessage')) deletes += 1
            return next(call)
          },
        { step: 'initialize' },
      )
      const done = new Set<number>()
      const handleInOrder: Handler = (payload) => {
        if (groups && payload >= groups && !done.has(payload - groups)) outOfOrder += 1
        return handle(payload).then(() => done.add(payload))
      }
      let whileIdle = 0
      const sending = sleep(idleMs ?? 0).then(() => {
        whileIdle = receives
        return queue.send(numbers(count))
      })
      if (idleMs === undefined) await sending
      await Promise.all([sending, work(queue, count, handleInOrder)])
      await queue.close()
      return {
        amounts: {
          receives,
          deletes,
          ...(groups && { 'out of order': outOfOrder }),
          ...(idleMs !== undefined && { 'receives while idle': whileIdle }),
        },
      }
    },
  }
}

function scenarioOf([title, load]: [string, Load]): Scenario {
  return {
    title,
    baseline: 'sqs-consumer',
    isCold: true,
    contenders: [
      contender('millrace', withMillrace(), load),
      ...(load.groups ? [contender('millrace, fifoBatch: 10', withMillrace({ fifoBatch: 10 }), load)] : []),
      contender('sqs-consumer', (queue, count, handle) => queue.plainLoop(count, LANES, handle), load),
    ],
  }
}

await runBench({
  title: 'receives and deletes on SQS',
  payload: 'a number',
  durability: 'none, on an emulator',
  packages: ['millrace'],
  notes: [
    `${LANES} lanes, and waits of ${WAIT_MS} ms. sqs-consumer has a handleMessage, so it deletes each message by itself.`,
    'An answer of this emulator has only one message of each FIFO group. SQS fills an answer from one group first.',
  ],
  rounds: 1,
  scenarios: chosen(Object.entries(LOADS).map(scenarioOf)),
})
await server.stop()

/**
 * A consumer that skips keys waits although messages are ready. It must still get its hints, and must not use up those of others.
 */
import assert from 'node:assert/strict'
import type { Operator } from '../../src/contract/api/flow.ts'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import { asFlow, DerivedFlow } from '../../src/engine/border/flow.ts'
import { FullKeys } from '../../src/engine/source/full-keys.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { run } from '../../src/sinks/run.ts'
import type { FaultyBackend } from '../../src/testing/faulty-backend.ts'
import { withoutPolls } from '../hinted.ts'
import { type Bench, type Concern, having, type Scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertPending, callsOf, soon, until } from '../wait.ts'

/** Longer than a hint takes, and than a store waits for the process that it has woken. */
const QUIET_MS = 150
/** The end of a shorter lease would wake a consumer in place of a lost hint. */
const LEASE = { leaseMs: 3_600_000 } as const
const RATE = { limit: 1_000, perMs: 3_600_000, perKey: true } as const

/** The client of another process. It does not poll, so a lost hint makes the scenario hang. */
interface Client {
  readonly backend: FaultyBackend
  readonly queue: Queue<string>
}

async function clientOf(bench: Bench, shared: Queue<string>): Promise<Client> {
  const backend = await bench.client()
  const queue = await bench.peer(shared, { backend: withoutPolls(backend), ...LEASE })
  await queue.size()
  return { backend, queue }
}

/** Fulfils when the client has stopped claiming. A busy loop never does. */
function rest(bench: WaitingBench, { backend }: Client): Promise<void> {
  return until('the consumer stops claiming', async () => {
    const before = callsOf(backend, 'claim')
    await bench.pass(QUIET_MS)
    return before > 0 && callsOf(backend, 'claim') === before
  })
}

/** Stands for a step that has no room for these keys. */
export function skipping<T>(full: FullKeys): Operator<T, T> {
  return (source) => {
    const flow = asFlow(source)
    return new DerivedFlow(flow.clock, (scope) => flow.read(scope.throttledBy(full)))
  }
}

class Worker {
  readonly full = new FullKeys()
  readonly ended: Promise<unknown>
  readonly #handled: string[] = []

  constructor({ queue }: Client, fullKeys: readonly string[], options: { readonly until?: 'empty' } = {}) {
    for (const key of fullKeys) this.full.add(key)
    this.ended = run(
      pipe(
        queue.source(options),
        skipping(this.full),
        mergeMap(({ payload }) => void this.#handled.push(payload), 2),
      ),
    )
    // The suite closes the queue at the end.
    this.ended.catch(() => {})
  }

  async handles(...payloads: readonly string[]): Promise<void> {
    await until(`the worker handles ${payloads}`, () => this.#handled.length >= payloads.length)
    assert.deepEqual(this.#handled.splice(0), payloads)
  }
}

/** The first letter of a payload is its key. */
export function put(queue: Queue<string>, ...payloads: readonly string[]): Promise<unknown> {
  return queue.enqueueAll(payloads.map((payload) => ({ payload, key: payload.charAt(0) })))
}

/** A store may claim in another way under a rate, so each scenario runs twice. */
function keyed(
  title: string,
  play: (bench: WaitingBench, queue: Queue<string>, client: Client) => Promise<void>,
): Scenario[] {
  const playWith = (options: Partial<QueueOptions<string>>) => async (bench: WaitingBench) => {
    const queue = bench.queue({ perKey: { concurrency: 1 }, ...LEASE, ...options })
    await queue.size()
    await play(bench, queue, await clientOf(bench, queue))
  }
  return [waitingScenario(title, playWith({})), waitingScenario(`${title}, under a rate`, playWith({ rate: RATE }))]
}

export const fullKeys: Concern = {
  name: 'consumers with full keys',
  needs: having('skipsKeys'),
  scenarios: [
    ...keyed(
      'a consumer that skips a key gets the new and the delayed messages of others',
      async (bench, queue, client) => {
        await put(queue, 'a1')
        const worker = new Worker(client, ['a'])
        await rest(bench, client)
        await put(queue, 'b1')
        await worker.handles('b1')
        await rest(bench, client)
        await queue.enqueue('c1', { key: 'c', delayMs: QUIET_MS })
        await worker.handles('c1')
      },
    ),

    ...keyed(
      'a consumer that skips a key gets the message that an ack elsewhere unblocks',
      async (bench, queue, client) => {
        await put(queue, 'b1', 'b2', 'a1')
        const first = await queue.receive()
        assert.ok(first)
        const worker = new Worker(client, ['a'])
        await rest(bench, client)
        await first.ack()
        await worker.handles('b2')
      },
    ),

    ...(['the same', 'another'] as const).flatMap((where) =>
      keyed(
        `a hint passes two consumers that skip its key, to one in ${where} process`,
        async (bench, queue, client) => {
          const start = async (keys: readonly string[]): Promise<Worker> => {
            const own = where === 'another' && keys.includes('c') ? await clientOf(bench, queue) : client
            const worker = new Worker(own, keys)
            await rest(bench, own)
            return worker
          }
          const [forC, forB, forA] = [
            await start(['a', 'b', 'd']),
            await start(['a', 'c', 'd']),
            await start(['b', 'c', 'd']),
          ]
          for (const [payload, worker] of [
            ['a1', forA],
            ['c1', forC],
            ['d1', undefined],
            ['b1', forB],
          ] as const) {
            await put(queue, payload)
            await worker?.handles(payload)
            await rest(bench, client)
          }
        },
      ),
    ),

    ...keyed('a key that gets room while a claim skips it is claimed', async (bench, queue, client) => {
      await put(queue, 'a1')
      const worker = new Worker(client, ['a', 'b'])
      await rest(bench, client)
      const fault = client.backend.inject({ verb: 'claim', kind: 'hold-reply' })
      worker.full.delete('b')
      await soon('the claim', fault.reached)
      worker.full.delete('a')
      fault.release()
      await worker.handles('a1')
    }),

    ...keyed('a source with `until` ends only when its skipped keys are empty', async (_, queue, client) => {
      await put(queue, 'a1', 'b1', 'c1')
      const worker = new Worker(client, ['a', 'c'], { until: 'empty' })
      await worker.handles('b1')
      await assertPending(client.queue, 'the source has ended', worker.ended)
      worker.full.delete('a')
      await worker.handles('a1')
      assert.equal(await queue.take(), 'c1')
      await soon('the end of the source', worker.ended)
    }),
  ],
}

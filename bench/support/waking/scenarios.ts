/** Sends single messages from this process to idle workers in another one. */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { PAYLOAD } from '../messages.ts'
import { now } from '../redis/store.ts'
import type { Contender, Sample, Scenario } from '../scenario.ts'
import { scaled } from '../trial.ts'
import { CLIENTS, type Client, type ClientName } from './clients.ts'
import type { Metered, MeteredStore, Started, Store } from './stores.ts'

const FLEET = { workers: scaled(30), messages: scaled(100), apartMs: 50 }
const SINGLE = { messages: scaled(200), meanPauseMs: 15 }

/** Enqueues a message. Fulfils with the milliseconds from the call to the start of its handler. */
type Send = () => Promise<number>

export function latencyScenario({ clients, start }: Store): Scenario {
  return {
    title: `latency of ${clients[0]}: from the call of enqueue to an idle handler in another process`,
    baseline: clients[0],
    staysWarm: true,
    contenders: clients.map((name) => contenderOf(name, 1, start, (send) => measureLatency(send))),
  }
}

export function fleetScenario({ clients, startMetered }: MeteredStore): Scenario {
  return {
    title: `fleet of ${clients[0]}: ${FLEET.workers} idle workers, ${1000 / FLEET.apartMs} messages a second`,
    baseline: clients[0],
    staysWarm: true,
    contenders: clients.slice(0, 2).map((name) => contenderOf(name, FLEET.workers, startMetered, measureCosts)),
  }
}

export async function sendTo(worker: ChildProcess, enqueue: () => Promise<unknown>): Promise<number> {
  const [handled, calledAt] = [once(worker, 'message'), now()]
  await enqueue()
  return (await handled)[0] - calledAt
}

export async function measureLatency(send: Send, messages = SINGLE.messages): Promise<Sample> {
  const latenciesMs: number[] = []
  while (latenciesMs.length < messages) {
    // With a fixed pause, the messages would fall into step with a poll.
    await sleep(SINGLE.meanPauseMs * (0.5 + Math.random()))
    latenciesMs.push(await send())
  }
  return { latenciesMs }
}

async function measureCosts(send: Send, server: Metered): Promise<Sample> {
  const latenciesMs: number[] = []
  const before = await server.read()
  while (latenciesMs.length < FLEET.messages) {
    const [latencyMs] = await Promise.all([send(), sleep(FLEET.apartMs)])
    latenciesMs.push(latencyMs)
  }
  const after = await server.read()
  const amounts = {
    'calls per message': (after.calls - before.calls) / FLEET.messages,
    'server CPU µs per message': (after.cpuUs - before.cpuUs) / FLEET.messages,
  }
  return { latenciesMs, amounts }
}

function contenderOf<S extends Started>(
  name: ClientName,
  workers: number,
  start: () => Promise<S>,
  measure: (send: Send, store: S) => Promise<Sample>,
): Contender {
  let store: S
  let producer: Client
  let child: ChildProcess
  const send: Send = () => sendTo(child, () => producer.enqueue(PAYLOAD))
  return {
    name,
    async setUp() {
      store = await start()
      producer = await CLIENTS[name](store.url)
      child = fork(new URL('./worker-process.ts', import.meta.url), [name, store.url, `${workers}`])
      child.on('exit', (code) => assert.equal(code, 0, `the workers of ${name} have failed`))
      await once(child, 'message')
    },
    run: () => measure(send, store),
    async tearDown() {
      if (child) await Promise.all([once(child, 'exit'), child.disconnect()])
      await producer?.close()
      await store?.stop()
    },
  }
}

/** How much of its process SQLite takes: for how long work blocks the event loop, and what a wait costs. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fill, PAYLOAD, replaceAll } from '../messages.js'
import type { Contender, Sample, Scenario } from '../scenario.js'
import { scaled } from '../trial.js'
import { millrace } from './millrace.js'
import { type TemporaryStore, withStore } from './store.js'

const MESSAGES = scaled(10_000)
const LANES = 64
const WAIT_MS = scaled(2_000)

export const turnsScenario: Scenario = {
  title: `turns: ms of one turn of the event loop, while ${MESSAGES} messages are handled and put in anew, n = ${LANES}`,
  baseline: '1000 queued',
  contenders: [1_000, 100_000].map((depth) => onStore(`${depth} queued`, (store) => measureTurns(store, depth))),
}

export const idleScenario: Scenario = {
  title: 'idle: a process that waits for a message',
  baseline: 'alone',
  contenders: [
    onStore('alone', (store) => measureWait(store, false)),
    onStore('beside a producer of another queue', (store) => measureWait(store, true)),
  ],
}

function onStore(name: string, measure: (store: TemporaryStore) => Promise<Sample>): Contender {
  return { name, run: () => withStore(millrace, 'normal', measure) }
}

async function measureTurns(store: TemporaryStore, depth: number): Promise<Sample> {
  await fill(scaled(depth), store.enqueueAll)
  const latenciesMs: number[] = []
  let last = performance.now()
  let next = setImmediate(function onTurn(): void {
    latenciesMs.push(performance.now() - last)
    last = performance.now()
    next = setImmediate(onTurn)
  })
  await replaceAll(store, LANES, MESSAGES)
  clearImmediate(next)
  return { latenciesMs }
}

async function measureWait(store: TemporaryStore, hasProducer: boolean): Promise<Sample> {
  const worker = fork(new URL('./idle-worker.ts', import.meta.url), [store.path])
  await once(worker, 'message')
  let isMeasuring = true
  const answer = once(worker, 'message').finally(() => {
    isMeasuring = false
  })
  worker.send(WAIT_MS)
  while (hasProducer && isMeasuring) await store.enqueue(PAYLOAD)
  const [share] = await answer
  worker.disconnect()
  await once(worker, 'exit')
  return { amounts: { '% of a core': 100 * share } }
}

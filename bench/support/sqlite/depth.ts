/** The cost of a message in a long queue. */
import { fill, replaceAll } from '../messages.js'
import { type Contender, type Scenario, timed } from '../scenario.js'
import { MANY_ROUNDS, scaled } from '../trial.js'
import { millrace } from './millrace.js'
import { type Store, temporaryStore } from './store.js'

/** Enough for several checkpoints of the log. A shorter run depends on whether one falls into it. */
const MESSAGES = scaled(25_000)
const LANES = 10
const SHORT = 1_000
const LONG = 1_000_000

/** Without syncs, because waiting for the disk would hide the cost of a claim. */
export const depthScenario: Scenario = {
  title: `depth: ${MESSAGES} messages handled and put in anew, n = ${LANES}`,
  baseline: nameOf(SHORT),
  goal: { contender: nameOf(LONG), ratio: 0.95 },
  rounds: MANY_ROUNDS,
  contenders: [SHORT, LONG].map(atDepth),
}

function nameOf(depth: number): string {
  return `${depth} queued`
}

/** Works on messages of a queue that holds `depth` others all the while. */
function atDepth(depth: number): Contender {
  let store: Store | undefined
  return {
    name: nameOf(depth),
    setUp: async () => {
      store = await temporaryStore(millrace, 'normal')
      await fill(scaled(depth), store.enqueueAll)
    },
    run: () => timed(MESSAGES, async () => store && replaceAll(store, LANES, MESSAGES)),
    tearDown: async () => {
      await store?.close()
    },
  }
}

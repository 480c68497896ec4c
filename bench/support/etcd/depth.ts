/** The cost of a message in a short queue and in a long one. */
import { fill, replaceAll } from '../messages.js'
import { type Contender, type Scenario, timed } from '../scenario.js'
import { MANY_ROUNDS, scaled } from '../trial.js'
import { millrace } from './millrace.js'
import { Server } from './server.js'
import { BATCH, type Connection, type Store } from './store.js'

const MESSAGES = scaled(5_000)
const LANES = 10

export function depthScenario(): Scenario {
  const [short, long] = [atDepth(1_000), atDepth(1_000_000)] as const
  return {
    title: `depth: ${MESSAGES} messages handled and put in anew, n = ${LANES}`,
    baseline: short.name,
    goal: { contender: long.name, ratio: 0.95 },
    rounds: MANY_ROUNDS,
    contenders: [short, long],
  }
}

/** Each depth has its own server, because all keys of a server share one index. */
function atDepth(depth: number): Contender {
  let server: Server
  let connection: Connection
  let store: Store
  return {
    name: `${depth} queued`,
    setUp: async () => {
      server = await Server.start()
      connection = await millrace.connect(server.url)
      store = await connection.open('bench')
      await fill(scaled(depth), store.enqueueAll, BATCH)
    },
    run: () => timed(MESSAGES, () => replaceAll(store, LANES, MESSAGES)),
    tearDown: async () => {
      await connection.close()
      await server.stop()
    },
  }
}

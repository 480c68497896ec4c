/** Redis, as the outage suite sees it. */
import { redisBackend } from 'millrace/redis'
import { expect } from 'vitest'
import { type RedisServer, startRedis } from '../../servers/redis-server.ts'
import { countConnections, type Store } from '../../store-outages/store.ts'
import { connects } from '../../traffic.ts'
import { urlOf } from './rig.ts'

const channelsOf = async (server: RedisServer) => (await server.command('PUBSUB', 'CHANNELS')) as string[]

export const REDIS: Store<RedisServer> = {
  start: () => startRedis({ appendOnly: true }),
  backend: (port) => redisBackend(urlOf({ port })),
  listensTo: async (queues, server) =>
    (await channelsOf(server)).filter((name) => name.endsWith(':hints')).length === queues,
  heldForClients: channelsOf,
  expectAfterSilence: (...sources) => {
    for (const events of sources) expect(connects(events)).toEqual(['reconnecting', 'reconnected'])
  },
  connectionsForCalls: [1],
  load: 500,
  countTries: countConnections,
  maxTriesInOutage: 60,
  givesUpMs: [9_000, 11_500],
  withinMs: {
    closingInOutage: 7_000,
    // A request notices the close at its next try, after at most 2 s.
    lastTimerAfterClose: 2_800,
  },
}

/** PostgreSQL, as the outage suite sees it. */
import { postgresBackend } from 'millrace/postgres'
import { expect } from 'vitest'
import { type PostgresServer, postgresUrl, startPostgres } from '../../../servers/postgres/server.ts'
import { countConnections, type Store } from '../../../store-outages/store.ts'
import { connects } from '../../../traffic.ts'
import { hasListener } from './rig.ts'

export const POSTGRES: Store<PostgresServer> = {
  start: () => startPostgres({ settings: { max_connections: 300 } }),
  backend: (port) => postgresBackend(postgresUrl({ port })),
  // One channel has the hints of all queues.
  listensTo: (_, server) => hasListener(server),
  heldForClients: (server) => server.sessions(),
  expectAfterSilence: (...sources) => {
    for (const events of sources) expect(connects(events)).toEqual(['reconnecting', 'reconnected'])
  },
  connectionsForCalls: [1, 2],
  load: 200,
  countTries: countConnections,
  maxTriesInOutage: 120,
  givesUpMs: [9_000, 11_500],
  withinMs: {
    closingInOutage: 8_000,
    // A request notices the close at its next try, after at most 2 s.
    lastTimerAfterClose: 2_800,
  },
}

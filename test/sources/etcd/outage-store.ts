/** etcd, as the outage suite sees it. */
import { etcdBackend } from 'millrace/etcd'
import { expect } from 'vitest'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.js'
import type { Store } from '../outages/store.js'
import { leaseStates, urlOf } from './rig.js'

export const ETCD: Store<EtcdServer> = {
  start: () => startEtcd(),
  backend: (port) => etcdBackend({ hosts: urlOf({ port }) }),
  listensTo: async (queues, { gateway }) => (await gateway.watchers()) === queues,
  heldForClients: ({ gateway }) => gateway.leases(),
  expectAfterSilence: (ofLongLease, ofShortLease) => {
    expect(leaseStates(ofLongLease)).not.toContain('expired')
    expect(leaseStates(ofShortLease)).toContain('expired')
  },
  connectionsForCalls: [1],
  load: 100,
  // The client makes about 120 tries. etcd3 opens a new channel after each failed try, and gRPC connects a channel up to
  // twice. Channels that overlap share a connection, so the count swings between 40 and twice the tries.
  maxConnectsInOutage: 250,
  givesUpMs: [5_000, 12_000],
  withinMs: {
    closingInOutage: 8_800,
    lastTimerAfterClose: 4_000,
  },
}

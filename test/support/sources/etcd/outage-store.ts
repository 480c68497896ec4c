/** etcd, as the outage suite sees it. */
import { etcdBackend } from 'millrace/etcd'
import { expect, vi } from 'vitest'
import { Member } from '../../../../src/sources/etcd/client/member.ts'
import { type EtcdServer, startEtcd } from '../../servers/etcd-server.ts'
import type { Store } from '../../store-outages/store.ts'
import { leaseStates, urlOf } from './rig.ts'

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
  // The connections say little: gRPC connects a channel up to twice, and channels that overlap share a connection.
  countTries() {
    const send = vi.spyOn(Member.prototype, 'send')
    return () => send.mock.calls.length
  },
  maxTriesInOutage: 150,
  givesUpMs: [5_000, 12_000],
  withinMs: {
    closingInOutage: 8_800,
    lastTimerAfterClose: 4_000,
  },
}

import type { Backend } from 'millrace'
import type { EtcdOptions } from 'millrace/etcd'
import { REAL_CLOCK } from '../../../../src/contract/runtime/clock.ts'
import { EtcdBackend } from '../../../../src/sources/etcd/backend.ts'
import { clientFactory, firstAddressOf } from '../../../../src/sources/etcd/target.ts'

/**
 * As `etcdBackend`, but its close keeps steady time too. With the real clock itself, a close bounds its waits by native timers.
 * A stall would end those, and leave a lease behind.
 */
export function steadyBackend(target: EtcdOptions): Backend {
  return new EtcdBackend(clientFactory(target), Object.create(REAL_CLOCK), firstAddressOf(target))
}

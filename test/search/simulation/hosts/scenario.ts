/** Draws a fleet that converts videos, and a trouble whose error is no outage. Times count from the start of the play. */
import * as fc from 'fast-check'
import { WAY_NAMES } from '../../../support/service-outages/ways.ts'
import { HOUR, MINUTE, SECOND } from '../units.ts'

const oneOf = fc.constantFrom

export const HOST_SCENARIOS = fc
  .record({
    seed: fc.nat(),
    /** `'breaker'` is `runWorker` with a `circuitBreaker`. No other way sets an option. */
    way: oneOf(...WAY_NAMES, 'breaker' as const),
    /** The first host stays broken. In a bad deploy, all workers fail for `deployMs`. The failing tenants never recover. */
    trouble: oneOf('broken host', 'bad deploy', 'thirty failing tenants'),
    deployMs: oneOf(2 * MINUTE, 3 * HOUR, 36 * HOUR),
    fromMs: oneOf(0, 12 * SECOND),
    hosts: oneOf(3, 2, 6),
    /** The mean time of a call that succeeds, and of one that fails on a broken worker. */
    callMs: oneOf(200, 2 * SECOND, 20 * SECOND),
    failMs: oneOf(1, 1, 300, 20 * SECOND),
    /** A backlog arrives when the trouble begins. A trickle keeps this share of the lanes of the healthy hosts busy. */
    traffic: oneOf('backlog', 'backlog', 0.5, 0.02),
    keys: oneOf('none', 'tenants', 'tenants with perKey'),
  })
  // An open circuit holds up all keys, so the manual advises no breaker beside a tenant whose calls all fail.
  .filter(({ way, trouble }) => way !== 'breaker' || trouble !== 'thirty failing tenants')

export type HostScenario = typeof HOST_SCENARIOS extends fc.Arbitrary<infer S> ? S : never

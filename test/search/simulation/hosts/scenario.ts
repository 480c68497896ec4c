/** Draws a fleet that converts videos, and a trouble whose error is no outage. Times count from the start of the play. */
import fc from 'fast-check'
import { ADVICE } from '../../../support/service-outages/broken-host.js'
import { SECOND } from '../scale/load.js'

const oneOf = fc.constantFrom

export const HOST_SCENARIOS = fc.record({
  seed: fc.nat(),
  advice: oneOf(...ADVICE, 'none'),
  /** The first host stays broken. In a bad deploy, all workers fail for ten minutes. */
  trouble: oneOf('broken host', 'broken host', 'bad deploy'),
  fromMs: oneOf(0, 12 * SECOND),
  hosts: oneOf(3, 2, 6),
  /** The mean time of a call that succeeds, and of one that fails. */
  callMs: oneOf(200, 2 * SECOND, 20 * SECOND),
  failMs: oneOf(1, 1, 300, 20 * SECOND),
  /** A backlog arrives when the trouble begins. A trickle keeps this share of the lanes of the healthy hosts busy. */
  traffic: oneOf('backlog', 'backlog', 0.5, 0.02),
  /** The manual advises no breaker beside a tenant whose calls all fail, so only the other plays have that tenant. */
  keys: oneOf('none', 'tenants', 'tenants, of which one is bad'),
})

export type HostScenario = typeof HOST_SCENARIOS extends fc.Arbitrary<infer S> ? S : never

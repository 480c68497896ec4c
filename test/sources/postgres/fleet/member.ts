import type { Backend } from 'millrace'
import { DEFAULT_SETTINGS, type Hint } from '../../../../src/contract/driver/driver.ts'
import { DriverClient } from '../../../support/driver-client.ts'
import { until } from '../../../support/wait.ts'

export type Member = DriverClient & { readonly hints: Hint[] }

/** A driver of the queue `jobs` that listens and has made an empty claim, as an idle worker has. It only records its hints. */
export async function idleMember(backend: Backend): Promise<Member> {
  const member = Object.assign(new DriverClient(backend, 'jobs'), { hints: [] as Hint[] })
  await member.driver.settings(DEFAULT_SETTINGS)
  member.driver.arrivals().subscribe((hint) => member.hints.push(hint))
  await until('the driver listens', () => member.hints.pop()?.kind === 'up')
  await member.claim()
  return member
}

/** Waits for the next hint of each member. Fulfils with the milliseconds after which each would claim. */
export async function nextWaits(members: readonly Member[]): Promise<number[]> {
  await until('each member has a hint', () => members.every(({ hints }) => hints.length > 0))
  return members.map(({ hints }) => hints.shift()).map((hint) => (hint.kind === 'ready' ? 0 : hint.inMs))
}

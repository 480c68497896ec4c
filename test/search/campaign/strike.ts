/** Plays each fault of a round once. Those of the hosts run beside those of the servers, so that the two overlap by chance. */

import type { Random } from '../../support/random.ts'
import { pause } from '../../support/real-time.ts'
import type { Fault, Host, Stage } from './host.ts'

/** Each fault fulfils when the servers are whole again. */
export interface ServerFaults {
  /** They come one after the other, beside the faults of the processes. */
  readonly faults: Readonly<Record<string, Fault>>
  /** They come while no other fault does. */
  readonly faultsAlone?: Readonly<Record<string, Fault>>
}

interface Faults extends ServerFaults {
  /** The faults that a program plays on itself at a signal, each with the number of signals. */
  readonly nudges: Readonly<Record<string, number>>
}

export async function strike({ note }: Stage, hosts: readonly Host[], all: Faults, random: Random): Promise<void> {
  async function inTurn(kinds: readonly string[], own: Random, aim: (kind: string) => [string, Fault | undefined]) {
    for (const kind of own.shuffled(kinds)) {
      await pause(own.below(6_000 / kinds.length))
      const [[target, fault], beganAt] = [aim(kind), Date.now()]
      await fault?.(own)
      note({ type: 'fault', kind, target, ms: Date.now() - beganAt }, beganAt)
    }
  }
  const atServers = (faults: ServerFaults['faults'] = {}) =>
    inTurn(Object.keys(faults), random.split(), (kind) => ['servers', faults[kind]])
  const chooser = random.split()
  const atHosts = inTurn(Object.keys({ ...hosts[0]?.faults, ...all.nudges }), chooser, (kind) => {
    const host = chooser.pick(hosts)
    return [host.name, host.faults[kind] ?? ((own) => host.nudge(all.nudges[kind] as number, own))]
  })
  await Promise.all([atHosts, atServers(all.faults)])
  await atServers(all.faultsAlone)
}

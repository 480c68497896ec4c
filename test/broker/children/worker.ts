/** Reports each message that it has done, and hangs from the twentieth on. */
import { consume } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { ALL_RIGS } from '../../support/broker/rigs/all.ts'
import type { Rig } from '../../support/broker/rigs/rig.ts'

const [name, port, queue = '', leaseMs] = process.argv.slice(2)
const { broker } = await (ALL_RIGS.find((rig) => rig.name === name) as Rig).open(Number(port), queue, Number(leaseMs))
let begun = 0
await consume(
  brokerSource<number>(queue, broker, { leaseMs: Number(leaseMs) }),
  ({ payload }) =>
    new Promise((resolve) => (++begun < 20 ? process.send?.(payload, resolve) : process.send?.('hangs'))),
  { concurrency: 8 },
)

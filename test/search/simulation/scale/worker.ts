/** The queues and the program of one process. */
import { type Backend, Queue } from 'millrace'
import type { BackendOwner, QueueDriver } from 'millrace/driver'
import { sleep } from '../../workload/actor.ts'
import { type Row, runProgram } from '../../workload/readme-programs.ts'
import type { Main } from '../fleet/fleet.ts'
import type { Link } from '../network.ts'
import type { Endpoints } from './endpoints.ts'
import type { Ledger } from './ledger.ts'

const QUEUE = 'jobs'
const SAVE_MS = 20

export type Connection = ReturnType<typeof connect>

export function connect(backend: Link, ledger: Ledger) {
  const { isKeyless, ttlMs, setsAside } = ledger.load
  const options = { backend, consumer: backend.process.name, onWarning: () => void ledger.costs.warnings++ }
  const settings = { maxDeliveries: 5, ...(!isKeyless && { perKey: {} }), ...(ttlMs && { ttlMs }) }
  return {
    backend,
    queue: new Queue<string>(QUEUE, { ...options, ...settings }),
    badRows: setsAside ? new Queue<Row<string>>('bad-rows', options) : undefined,
  }
}

export function work(endpoints: Endpoints): Main<Connection> {
  const { ledger } = endpoints
  const { program, isPlain, maxMs, reportEveryMs } = ledger.load
  const changes = { ...(maxMs && { outlastOutages: { maxMs } }), ...(reportEveryMs && { reportEveryMs }) }
  return (connection, signal, place) =>
    runProgram(program, {
      ...connection,
      isPlain,
      options: isPlain ? { signal } : { signal, handleSignals: false, ...changes },
      async call(row, signal) {
        await endpoints.call(row, signal, place === 0)
        if (program === 'webhooks') ledger.finish(row)
      },
      async save(rows) {
        await sleep(SAVE_MS)
        for (const row of rows) ledger.finish(row)
      },
    })
}

export function countWrites(store: Backend, ledger: Ledger): void {
  const open = store.open.bind(store)
  store.open = (name: string, owner: BackendOwner): QueueDriver => {
    const driver = open(name, owner)
    if (name !== QUEUE) return driver
    const { claim, renew, settle } = driver
    const counted = <T extends readonly unknown[]>(written: T): T => {
      ledger.costs.writes += written.length
      return written
    }
    driver.claim = (request) =>
      claim.call(driver, request).then((reply) => ({ ...reply, claims: counted(reply.claims) }))
    driver.renew = (renewals) => renew.call(driver, counted(renewals))
    driver.settle = (commands, token) => settle.call(driver, counted(commands), token)
    return driver
  }
}

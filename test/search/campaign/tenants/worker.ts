/** One process of the campaign for many tenants. It runs the webhook sender and the import until SIGTERM. */
import { appendFileSync } from 'node:fs'
import { Queue, RetryAfter } from 'millrace'
import { backendOf, type Target } from '../../../support/campaign-target.ts'
import { PROGRAMS, type Row, runProgram } from '../../workload/readme-programs.ts'

export interface Orders {
  readonly target: Target
  readonly notes: string
}

export interface Job {
  readonly id: number
  readonly url: string
}

/** A webhook that was delivered, or a row that was saved. */
export interface Effect {
  readonly id: number
  readonly row: number
  readonly at: number
}

const { target, notes }: Orders = JSON.parse(process.argv[2] as string)
const backend = backendOf(target)

async function post({ of: { url } }: Row<Job>, signal: AbortSignal): Promise<void> {
  const response = await fetch(url, { method: 'POST', signal })
  if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
  if (!response.ok) throw new Error(`${url} has answered ${response.status}`, { cause: response })
}

async function save(rows: readonly Row<Job>[]): Promise<void> {
  const effects = rows.map(({ of, index }): Effect => ({ id: of.id, row: index, at: Date.now() }))
  appendFileSync(notes, effects.map((effect) => `${JSON.stringify(effect)}\n`).join(''))
}

async function deliver(row: Row<Job>, signal: AbortSignal): Promise<void> {
  await post(row, signal)
  await save([row])
}

const running = PROGRAMS.map(async (program) => {
  const queue = new Queue<Job>(program, { backend, perKey: {} })
  await runProgram(program, { backend, queue, options: {}, call: program === 'import' ? post : deliver, save })
})
await backend.queues()
console.log('connected')
await Promise.all(running)
await backend.close()

import type { Backend } from 'millrace'
import { Task, Workflow, type WorkflowOptions } from 'millrace/workflow'
import { onTestFinished } from 'vitest'
import { until } from '../wait.ts'

/** A workflow whose input says what a run does. The queue `ship` has no worker. */
export function shop(backend: Backend, options: Partial<WorkflowOptions> = {}) {
  const ship = new Task<number>('ship', { backend })
  const parcel = new Workflow<number>('parcel', { backend })
  const order = new Workflow<string>('order', { ...options, backend })
  const stopped = new AbortController()
  const sink = { signal: stopped.signal, onFailure: () => {} }
  const code = { isBroken: true }
  const working = [
    parcel.work((run, number) => run.step('ship', ship, number), sink),
    order.work(async (run, kind) => {
      if (kind === 'fail') throw new Error('no stock\nat all')
      if (kind === 'block' && code.isBroken) await new Promise(() => {})
      if (kind === 'sleep') await run.sleep('a day', 86_400_000)
      if (kind === 'wait') await run.waitFor('approval')
      if (kind === 'wait a while') await run.waitFor('approval', { timeoutMs: 3 * 86_400_000 })
      if (kind === 'ship') await run.map('ship', ship, [1, 2])
      if (kind === 'parcels') await run.map('parcels', parcel, [1, 2])
      return kind
    }, sink),
  ]
  async function stop() {
    stopped.abort()
    await Promise.all(working)
  }
  onTestFinished(async () => {
    await stop()
    await ship.close({ graceMs: 0 })
  })
  return { ship, order, code, stop }
}

/** Works on the runs of a workflow until the test ends. */
export function workOn<I, O>(workflow: Workflow<I, O>, work: Parameters<Workflow<I, O>['work']>[0]): Workflow<I, O> {
  const stopped = new AbortController()
  const working = workflow.work(work, { signal: stopped.signal, onFailure: () => {} })
  onTestFinished(async () => {
    stopped.abort()
    await working
  })
  return workflow
}

/** Starts runs of one kind, and fulfils when each has had its first activation. */
export async function startAll(order: Workflow<string>, kind: string, count: number): Promise<void> {
  const ids = Array.from({ length: count }, (_, at) => `${kind}-${at}`)
  for (const id of ids) await order.start(kind, { id })
  for (const id of ids) await until(`${id} has begun`, async () => (await order.status(id))?.startedAt !== undefined)
}

/** Fails one run of the workflow `mail` for each id, with its error. Then the outage is over, unless the test says otherwise. */
export async function outage(backend: Backend, errors: Record<string, string>) {
  const mail = new Workflow<string>('mail', { backend })
  const service = { isDown: true, calls: 0 }
  const send = (error: string) => {
    service.calls += 1
    if (service.isDown) throw new Error(error)
  }
  workOn(mail, (run, error) => run.do('send', () => send(error), { maxDeliveries: 1 }))
  for (const [id, error] of Object.entries(errors)) {
    await mail.start(error, { id })
    await mail.outcome(id)
    const endedBy = Date.now()
    await until('the clock has moved', () => Date.now() > endedBy + 1)
  }
  service.isDown = false
  return { mail, service }
}

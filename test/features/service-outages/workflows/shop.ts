/** A service that can be down, and a workflow under `runWorker`, in virtual time. */
import type { Failure, MillraceWarning } from 'millrace'
import type { Run, Workflow, WorkflowOptions, WorkflowWorkerOptions } from 'millrace/workflow'
import { asyncScheduler } from 'rxjs'
import type { World } from '../../../support/workflow/world.ts'

export const MINUTE = 60_000
export const HOUR = 60 * MINUTE
export const now = () => asyncScheduler.now()
export const refused = () => Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
export const serverError = () => Object.assign(new Error('answered 500'), { status: 500 })

export class Service {
  readonly error: () => unknown
  isDown = true
  calls = 0

  constructor(error: () => unknown = refused) {
    this.error = error
  }

  /** Returns the number of the attempt. */
  call = ({ attempt }: { readonly attempt: number }): number => {
    this.calls += 1
    if (this.isDown) throw this.error()
    return attempt
  }
}

export function serve<I, O>(
  world: World,
  work: (run: Run, input: I) => Promise<O>,
  ofWorker: WorkflowWorkerOptions = {},
  ofWorkflow: Partial<WorkflowOptions> = {},
) {
  const warnings: MillraceWarning[] = []
  const failures: Failure[] = []
  const flow: Workflow<I, O> = world.flow(undefined, {
    checkMs: MINUTE,
    onWarning: (each) => warnings.push(each),
    ...ofWorkflow,
  })
  const start = () => {
    const stopping = new AbortController()
    const options = { ...world.quiet, onFailure: (each: Failure) => void failures.push(each), handleSignals: false }
    const working = flow.runWorker(work, { ...options, signal: stopping.signal, ...ofWorker })
    return () => {
      stopping.abort()
      return working
    }
  }
  let stop = start()
  const redeploy = async () => {
    await stop()
    stop = start()
  }
  return { flow, warnings, failures, redeploy }
}

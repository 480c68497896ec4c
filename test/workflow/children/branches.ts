/** Runs two branches that fail before the function awaits them, beside a rejection of the application. Prints what it has seen. */
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'

const { emit } = process
const uncaught: string[] = []
process.on('uncaughtException', ({ message }) => uncaught.push(message))

// This code of the application runs between the promises of the function.
let interleave = () => {}
void new Promise<void>((resolve) => {
  interleave = resolve
}).then(() => void Promise.reject(new Error('of the application')))

const flow = new Workflow<null, string[]>('trip', { backend: memoryBackend(), onWarning() {} })
const stop = new AbortController()
const working = flow.work(
  async (run) => {
    const steps = [
      run.do('car', () => Promise.reject(new Error('no car')), { maxDeliveries: 1 }),
      run.do('hotel', () => -1),
    ]
    const branches = steps.map(async (step) => 'night'.repeat(await step))
    await Promise.allSettled(steps)
    interleave()
    await run.sleep('flight', 1)
    return Promise.all(branches.map((branch) => branch.catch(({ name }) => name)))
  },
  { signal: stop.signal },
)
const end = await flow.outcome((await flow.start(null)).id)
stop.abort()
await working
console.log(
  JSON.stringify({ results: end.state === 'done' && end.result, uncaught, isEmitPatched: process.emit !== emit }),
)

/** The flows in Millrace on Redis, with closures or with messages as steps. */
import { redisBackend } from 'millrace/redis'
import { type Run, Task, Workflow } from 'millrace/workflow'
import { Server } from '../redis/server.js'
import { addOne, type Flow, LANES, numbers, type Product, play, sum } from './flows.js'

export async function openMillrace(kind: 'run.do' | 'run.step'): Promise<Product> {
  const server = await Server.start()
  const backend = redisBackend({ ...server.address })
  const steps = new Task<{ value: number }, number>('steps', { backend })
  const workflow = new Workflow<Flow, number>('flow', { backend })

  async function work(run: Run, flow: Flow): Promise<number> {
    const { shape, size } = flow
    if (kind === 'run.do') return play(flow, (name, value) => run.do(name, () => addOne(value)))
    if (shape === 'chain') return play(flow, (name, value) => run.step(name, steps, { value }))
    const inputs = numbers(size).map((value) => ({ value }))
    return sum(await run.map('children', steps, inputs))
  }

  const stop = new AbortController()
  const options = { concurrency: LANES, signal: stop.signal }
  const working = [workflow.work(work, options)]
  if (kind === 'run.step') working.push(steps.work(({ payload }) => addOne(payload.value), options))
  return {
    name: `millrace ${kind}`,
    async run(flow) {
      const outcome = await workflow.outcome((await workflow.start(flow)).id)
      return outcome.state === 'done' ? outcome.result : outcome
    },
    calls: () => server.scriptCalls(),
    async close() {
      stop.abort()
      await Promise.all(working)
      await backend.close()
      await server.stop()
    },
  }
}

/** A worker of one build for runs like those of an agent: many slow steps, each with a large result. */
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Run, Workflow, WorkflowWorkOptions } from 'millrace/workflow'
import { numbers } from '../numbers.ts'
import { openBuild, type Target } from '../release/open-build.ts'
import { serve } from '../remote.ts'

export interface RunShape {
  readonly steps: number
  /** How many of the last steps are slow. The earlier steps return at once, and only build up the history. */
  readonly slowSteps: number
}

/** The mean time of a slow step. Its callback continues in the background, after its activation has ended. */
const SLOW_STEP_MS = 600
const RESULT_BYTES = 20_000

const stop = new AbortController()
const counts = { slowSteps: 0, moves: 0, calls: 0, mostHeapBytes: 0 }
/** The number of the latest step that this worker has run, for each run. */
const latestSteps = new Map<string, number>()
let workflow: Workflow<RunShape, number>

async function agent(run: Run, { steps, slowSteps }: RunShape): Promise<number> {
  counts.calls += 1
  const answers: string[] = []
  for (const number of numbers(steps)) {
    const answer = await run.do('ask', async () => {
      if (number >= steps - slowSteps) {
        await sleep(SLOW_STEP_MS * (0.5 + Math.random()))
        counts.slowSteps += 1
        if (latestSteps.get(run.id) !== number - 1) counts.moves += 1
      }
      latestSteps.set(run.id, number)
      return randomBytes(RESULT_BYTES / 2).toString('hex')
    })
    answers.push(answer)
  }
  return answers.length
}

const verbs = {
  async open(target: Target, options: WorkflowWorkOptions): Promise<void> {
    const { backend, load } = await openBuild(target, stop.signal)
    const { Workflow } = await load<typeof import('millrace/workflow')>('workflow')
    workflow = new Workflow('agents', { backend })
    void workflow.work(agent, { ...options, signal: stop.signal })
  },

  async start(runs: number, shape: RunShape): Promise<void> {
    for (const number of numbers(runs)) await workflow.start(shape, { id: `run-${number}` })
  },

  async awaitEnds(runs: number, { steps }: RunShape): Promise<void> {
    for (const number of numbers(runs))
      assert.deepEqual(await workflow.outcome(`run-${number}`), { state: 'done', result: steps })
  },

  /** `calls` counts the calls of the workflow's function. Each call after a run's first is a replay. */
  sample(): typeof counts & { cpuUs: number } {
    const { user, system } = process.cpuUsage()
    counts.mostHeapBytes = Math.max(counts.mostHeapBytes, process.memoryUsage().heapUsed)
    return { ...counts, cpuUs: user + system }
  },
}

export type Verbs = typeof verbs

serve(verbs)

/** The loads of workflows whose cost could grow with the length of one run, and that of schedules. */
import assert from 'node:assert/strict'
import type { Run, Task, Workflow } from 'millrace/workflow'
import { PAYLOAD } from '../messages.ts'
import { numbers, sum } from '../numbers.ts'
import type { Load } from './loads.ts'

type Workflows = typeof import('millrace/workflow')

/** Both targets add one to their input. */
interface Targets {
  readonly task: Task<number, number>
  readonly child: Workflow<number, number>
}

/** Fulfils with the number plus one. */
type AddOne = (run: Run, number: number, targets: Targets) => Promise<number>

/** One run awaits all its operations in turn. `feed` is called for each operation, from outside the run. */
function oneRun(
  addOne: AddOne,
  feed?: (workflow: Workflow<null, number>, id: string, number: number) => unknown,
): Load {
  return async ({ backend, queue: { name }, signal, load }, _, count) => {
    const { Task, Workflow } = await load<Workflows>('workflow')
    const workflow = new Workflow<null, number>(name, { backend })
    const task = new Task<number, number>(`${name}-steps`, { backend })
    const child = new Workflow<number, number>(`${name}-children`, { backend })
    const inputs = numbers(count)
    async function addAll(run: Run): Promise<number> {
      let total = 0
      for (const number of inputs) total += await addOne(run, number, { task, child })
      return total
    }
    void task.work(async ({ payload }) => payload + 1, { signal })
    void child.work(async (_, number) => number + 1, { signal })
    void workflow.work(addAll, { signal })
    return {
      async run() {
        const { id } = await workflow.start(null)
        for (const number of inputs) await feed?.(workflow, id, number)
        assert.deepEqual(await workflow.outcome(id), { state: 'done', result: sum(inputs) + count })
      },
    }
  }
}

export const longRun = oneRun((run, number, { task }) => run.step('add', task, number))

export const childRuns = oneRun((run, number, { child }) => run.step('add', child, number))

export const sleeps = oneRun((run, number) => run.sleep('nap', 1).then(() => number + 1))

export const postedValues = oneRun(
  (run) => run.receive<number>('number'),
  (workflow, id, number) => workflow.post(id, 'number', number + 1),
)

/** An operation makes a schedule, runs it at once, and removes it. */
export const schedules: Load = async ({ backend, queue, load }, _, count) => {
  const { Schedules } = await load<Workflows>('workflow')
  const all = new Schedules(queue.name, { backend })
  const names = numbers(count).map((number) => `report ${number}`)
  return {
    prepare: () => queue.purge(),
    async run() {
      for (const name of names) await all.set(name, queue, PAYLOAD, { cron: '0 3 * * *' })
      for (const name of names) await all.runNow(name)
      assert.equal((await all.keepOnly([])).length, count)
    },
  }
}

/** Passes one time as a string to a queue, a schedule and a run, and prints what each has understood. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Schedules, Workflow } from 'millrace/workflow'

const TIME = '2100-03-01T10:00+01:00'

async function play(): Promise<void> {
  await using backend = memoryBackend()
  const queue = new Queue('jobs', { backend })
  await queue.enqueue(1, { id: 'a', runAt: TIME })
  const runAt = (await queue.explain('a')).dueAt

  const schedules = new Schedules('shop', { backend })
  await schedules.set('a', queue, 1, { everyMs: 60_000, startAt: TIME })
  const { startAt } = (await schedules.get('a')).options

  const workflow = new Workflow('nap', { backend })
  const stop = new AbortController()
  const working = workflow.work((run) => run.sleepUntil('nap', TIME), { signal: stop.signal })
  await workflow.start(null, { id: 'a' })
  await workflow.outcome('a')
  const sleepUntil = Date.now()
  stop.abort()
  await working
  console.log(JSON.stringify({ runAt: new Date(runAt), startAt: new Date(startAt), sleepUntil: new Date(sleepUntil) }))
}

await marbles(play, { startAt: Date.UTC(2100, 2, 1, 8), maxFrames: 7_200_000 })

/** 0.15.0 gives a message five attempts by default, and today's code gives it 25. Neither stores its default. */
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { Child } from '../../../support/child.js'
import { upTo } from '../../../support/pipelines.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY } from '../../../support/releases/versions.js'
import { until } from '../../../support/wait.js'
import { codeOf, Process } from './process.js'

const OLD = '786cab87'
const PROGRAM = fileURLToPath(new URL('children/bad-deploy.mjs', import.meta.url))
const IDS = upTo(20).map((at) => `video-${at}`)
const { empty } = await startStores({ withPostgres: true })

type Worker = Child<{ id: string; attempt: number }>

async function stop(worker: Worker): Promise<void> {
  worker.process.kill('SIGTERM')
  await worker.end()
}

it.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)(
  'on %s, a queue of 0.15.0 gets the new default, and loses no message beside that release or after a rollback',
  async (kind) => {
    const store = empty(kind)
    const start = (release: string, health: string): Worker => new Child(PROGRAM, [codeOf(release), store.url, health])
    const producer = new Process(OLD, store)
    const stats = () => producer.ask('call', 'videos', 'stats')
    await producer.ask(
      'call',
      'videos',
      'enqueueAll',
      IDS.map((id) => ({ id, payload: id })),
    )

    const today = start(TODAY, 'buggy')
    for (const id of IDS) await today.hear((call) => call.id === id && call.attempt > 6)
    expect(await stats()).toMatchObject({ dead: 0 })

    // The release makes a dead letter of each late attempt that fails there.
    const old = start(OLD, 'buggy')
    await until('the release has failed a message', async () => (await stats()).dead > 0)
    await Promise.all([stop(today), stop(old)])

    start(OLD, 'healthy')
    await until('all retries have ended', async () => (await stats()).ackedTotal + (await stats()).dead === IDS.length)
    for (const id of IDS) await producer.ask('call', 'videos', 'retry', id)
    await until('all messages are done', async () => (await stats()).ackedTotal === IDS.length)
    expect(await stats()).toMatchObject({ enqueuedTotal: IDS.length, ready: 0, delayed: 0, dead: 0 })
  },
)

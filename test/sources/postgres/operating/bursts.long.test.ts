/** Each burst takes longer than the time limit of a call. */
import { Topic } from 'millrace'
import { afterAll, it, type TestContext } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { changed, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const server = await startPostgres()
afterAll(() => server.stop())

/** A backend whose server is 40 ms away. */
async function distant(context: TestContext) {
  const rig = new Rig(context.onTestFinished)
  const proxy = await startTcpProxy(server.port)
  rig.defer(() => proxy.stop())
  const backend = rig.backend(changed(server.url, { port: String(proxy.port) }))
  const neighbour = rig.queue(backend, {}, 'neighbour')
  await neighbour.enqueue('makes the schema')
  proxy.delay(20)
  return { rig, proxy, backend, neighbour, topic: new Topic('news', { backend }) }
}

it.concurrent('makes 150 groups at once, and serves another queue meanwhile', async (context) => {
  const { topic, neighbour } = await distant(context)
  let made = 0
  const groups = range(150).map((index) => topic.group(`g${index}`).then(() => ++made))
  const madeBeforeEnqueue = Promise.race(groups).then(() => neighbour.enqueue('a').then(() => made))
  await Promise.all(groups)
  context.expect(await madeBeforeEnqueue).toBeLessThan(150)
  context.expect(await topic.groups()).toHaveLength(150)
})

it.concurrent('opens 600 queues at once', async (context) => {
  const { rig, backend } = await distant(context)
  const answers = await Promise.all(range(600).map((index) => rig.queue(backend, {}, `q${index}`).enqueue('a')))
  context.expect(answers.filter(({ status }) => status === 'enqueued')).toHaveLength(600)
})

it.concurrent('rejects the waiting groups when the server goes silent, and makes new ones afterwards', async (context) => {
  const { topic, proxy } = await distant(context)
  const groups = range(40).map((index) => topic.group(`g${index}`).catch((error: Error) => error))
  await Promise.race(groups)
  proxy.hold()
  context.expect((await Promise.all(groups)).filter(({ name }) => name === 'BackendUnavailableError')).toHaveLength(39)
  proxy.resume()
  await topic.group('later')
  context.expect(await topic.groups()).toContain('later')
})

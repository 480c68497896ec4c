import { appendFileSync, mkdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { listening } from '../../../support/http/mounted/mounts.ts'
import { useBrowser } from '../../../support/page/tab.real-time.ts'
import { until } from '../../../support/wait.ts'
import { Project } from '../project.ts'
import { Application, installCopy, stop, TERMINATED } from './application.real-time.ts'

const { newTab } = useBrowser()

const RXJS_ROUTE = `
  import { Queue } from 'millrace'
  import { memoryBackend } from 'millrace/memory'
  import { Observable } from 'rxjs'
  export const dynamic = 'force-dynamic'
  export const GET = () => Response.json(new Queue('mails', { backend: memoryBackend() }).source() instanceof Observable)`

let project: Project

beforeAll(async () => {
  project = await installCopy('examples/nextjs')
  mkdirSync(join(project.folder, 'app/one-rxjs'))
  project.write('app/one-rxjs/route.ts', RXJS_ROUTE)
})

async function expectOneRxjs({ url }: Application): Promise<void> {
  const response = await fetch(`${url}/one-rxjs`, { headers: { connection: 'close' } })
  expect(await response.text()).toBe('true')
}

it('builds without REDIS_URL, enqueues from a form, shows the page, and drains at SIGTERM', async () => {
  await project.run('npm', 'run', 'build')
  // Outside the project, the server cannot fall back on its node_modules.
  const standalone = join(new Project().folder, 'standalone')
  renameSync(join(project.folder, '.next/standalone'), standalone)
  const app = await Application.of(project)
  const server = await app.serve(process.execPath, join(standalone, 'server.js'))
  await expectOneRxjs(app)
  const tab = await newTab(app.url)
  await tab.load()
  await tab.enter('Address', 'ada@example.com')
  await tab.sees('The mail to ada@example.com is in the queue.')
  await app.expectPageToWork(tab)
  expect(await stop(server)).toBe(TERMINATED)
  await app.expectStopToDrain(await app.start(process.execPath, 'worker.ts'), 'ada@example.com', 0)
})

it('shows the page in next dev, and opens no connection at a hot reload', async () => {
  const app = await Application.of(project)
  await app.openQueue().enqueue({ to: 'ada@example.com' })
  // `next dev` asks the registry for a newer version, and has no switch for that.
  const registry = await listening((_, response) => response.writeHead(404).end())
  const dev = ['node_modules/.bin/next', 'dev', '--hostname', '127.0.0.1']
  const server = await app.serve(`npm_config_registry=${registry}`, process.execPath, ...dev)
  await expectOneRxjs(app)
  await app.expectPageToWork(await newTab(app.url))

  const countClients = async () =>
    String(await app.redis.command('client', 'list'))
      .trim()
      .split('\n').length
  const before = await countClients()
  for (const mark of ['first reload', 'second reload']) {
    appendFileSync(join(project.folder, 'lib/queues.ts'), `console.log('${mark}')\n`)
    await until(`the ${mark}`, async () => (await app.readStatus()) === 200 && server.output().includes(mark))
  }
  await expect.poll(countClients).toBeLessThanOrEqual(before)
})

import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { ROOT } from '../../../support/package/run.ts'
import { useBrowser } from '../../../support/page/tab.real-time.ts'
import { HANG_MS } from '../../../support/real-time.ts'
import { startEtcd } from '../../../support/servers/etcd-server.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import type { Project } from '../project.ts'
import { Application, installCopy, TERMINATED } from './application.real-time.ts'

const { newTab } = useBrowser()
const JEST = ['node_modules/.bin/jest', '--json', '--runInBand', `--testTimeout=${HANG_MS}`]

let project: Project

beforeAll(async () => {
  project = await installCopy('examples/nestjs')
})

it('builds, enqueues, shows the page, and drains at SIGTERM', async () => {
  await project.run('npm', 'run', 'build')
  const app = await Application.of(project)
  const server = await app.serve(process.execPath, 'dist/main.js')
  await app.postMail('ada@example.com')
  await app.expectPageToWork(await newTab(app.url))
  await app.postMail('bob@example.com')
  await app.expectStopToDrain(server, 'bob@example.com', TERMINATED)
})

it("passes its own tests with Nest's set-up of Jest", async () => {
  expect(JSON.parse(await project.run('node', '--experimental-vm-modules', ...JEST))).toMatchObject({
    success: true,
    numPassedTests: 2,
  })
})

it('works in the ES mode of Jest, where the project maps each name that begins with #', async () => {
  project.write(
    'mapped.test.mjs',
    `import { Queue } from 'millrace'
    import { memoryBackend } from 'millrace/memory'
    import { Observable } from 'rxjs'
    it('has one RxJS', () => expect(new Queue('q', { backend: memoryBackend() }).source()).toBeInstanceOf(Observable))`,
  )
  const config = { testRegex: 'mapped.test.mjs', transform: {}, moduleNameMapper: { '^#(.*)$': '<rootDir>/src/$1' } }
  const jest = ['node', '--experimental-vm-modules', ...JEST, `--config=${JSON.stringify(config)}`]
  expect(JSON.parse(await project.run(...jest))).toMatchObject({ success: true, numPassedTests: 1 })
})

it('each part of Millrace works in Jest without a configuration', async () => {
  const [redis, etcd, postgres] = await Promise.all([startRedis(), startEtcd(), startPostgres()])
  onTestFinished(async () => void (await Promise.all([redis.stop(), etcd.stop(), postgres.stop()])))
  for (const path of ['node_modules/etcd3', 'node_modules/pg', 'node_modules/better-sqlite3'])
    symlinkSync(join(ROOT, path), join(project.folder, path), 'junction')
  cpSync(new URL('in-jest.cjs', import.meta.url), join(project.folder, 'library.test.js'))
  const variables = [`REDIS_URL=${redis.url}`, `ETCD_URL=${etcd.url}`, `DATABASE_URL=${postgres.url}`]
  const report = await project.run('env', ...variables, ...JEST, '--config={}', 'library.test.js')
  expect(JSON.parse(report)).toMatchObject({ success: true, numPendingTests: 0 })
})

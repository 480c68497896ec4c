/** An application that sends mails, as each recipe makes one: its install, its processes, and what a user does with them. */
import { cpSync } from 'node:fs'
import { basename, join } from 'node:path'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { expect, inject, onTestFinished } from 'vitest'
import { ROOT } from '../../../support/package/run.ts'
import type { Tab } from '../../../support/page/tab.real-time.ts'
import { reservePort } from '../../../support/servers/free-ports.ts'
import { type GuardedProcess, spawnGuarded } from '../../../support/servers/guarded-process.ts'
import { type RedisServer, startRedis } from '../../../support/servers/redis-server.ts'
import { until } from '../../../support/wait.ts'
import { Project } from '../project.ts'

const KEY = 'the-key-of-this-test'
const NO_TELEMETRY = { NEXT_TELEMETRY_DISABLED: '1', DO_NOT_TRACK: '1', DENO_NO_UPDATE_CHECK: '1' }
/** The exit code of NestJS and Next.js after SIGTERM, also when they have stopped in order. */
export const TERMINATED = 143

/** Copies a folder of the checkout, and installs its locked packages and the tarball. */
export async function installCopy(folder: string): Promise<Project> {
  const project = new Project({ env: { ...NO_TELEMETRY, NODE_ENV: undefined, REDIS_URL: undefined } })
  const filter = (path: string) => !['node_modules', 'dist', '.next'].includes(basename(path))
  cpSync(join(ROOT, folder), project.folder, { recursive: true, filter })
  await project.install('--ignore-scripts', '--no-save', inject('tarball'))
  return project
}

export class Application {
  readonly project: Project
  readonly redis: RedisServer
  readonly port: number
  readonly url: string

  private constructor(project: Project, redis: RedisServer, port: number) {
    this.project = project
    this.redis = redis
    this.port = port
    this.url = `http://127.0.0.1:${port}`
  }

  /** Gives the project a Redis and a port until the test ends. */
  static async of(project: Project): Promise<Application> {
    const [redis, reservation] = await Promise.all([startRedis(), reservePort()])
    onTestFinished(async () => void (await Promise.all([redis.stop(), reservation.release()])))
    return new Application(project, redis, reservation.port)
  }

  /** Starts a process, which may have variables before its command. A test that fails prints the output. */
  async start(...command: string[]): Promise<GuardedProcess> {
    const env = { ...NO_TELEMETRY, REDIS_URL: this.redis.url, OPS_KEY: KEY, HOSTNAME: '127.0.0.1', PORT: this.port }
    const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`)
    const script = 'cd "$0" && exec env -u NODE_ENV "$@"'
    const child = await spawnGuarded('sh', ['-c', script, this.project.folder, ...variables, ...command])
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') console.error(child.output())
      // After SIGKILL alone, `next dev` would leave its child behind.
      await stop(child).finally(() => child.signal('SIGKILL'))
    })
    return child
  }

  /** Starts a server, and waits for its first answer. */
  async serve(...command: string[]): Promise<GuardedProcess> {
    const server = await this.start(...command)
    await until('the server answers', () => {
      expect(server.exitCode).toBeUndefined()
      return this.readStatus().then(Boolean, () => false)
    })
    return server
  }

  /** The status of the dashboard's overview. */
  async readStatus(key = KEY): Promise<number> {
    const headers = { authorization: `Bearer ${key}`, connection: 'close' }
    const response = await fetch(`${this.url}/ops/queues`, { headers })
    await response.arrayBuffer()
    return response.status
  }

  async postMail(to: string): Promise<void> {
    const headers = { 'content-type': 'application/json', connection: 'close' }
    const response = await fetch(`${this.url}/mails`, { method: 'POST', headers, body: JSON.stringify({ to }) })
    expect(await response.json()).toMatchObject({ id: expect.any(String) })
  }

  /** Pauses and resumes the queue in the mounted page. Closes the tab, because a server waits for its connections. */
  async expectPageToWork(tab: Tab): Promise<void> {
    expect(await this.readStatus('a-wrong-key')).toBe(403)
    await tab.page.goto(`${this.url}/ops#key=${KEY}`)
    await tab.follow('mails')
    const queue = this.openQueue()
    await tab.press('Pause queue')
    await expect.poll(() => queue.stats()).toMatchObject({ paused: true })
    await tab.press(/^Resume/)
    await expect.poll(() => queue.stats()).toMatchObject({ paused: false })
    await tab.page.close()
  }

  /** Sends SIGTERM while the worker sends a mail. The worker must ack all mails before it exits. */
  async expectStopToDrain(worker: GuardedProcess, to: string, exitCode: number): Promise<void> {
    await expect.poll(worker.output).toContain(`sending to "${to}"`)
    expect(await stop(worker)).toBe(exitCode)
    expect(await this.openQueue().stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
  }

  openQueue(): Queue {
    const queue = new Queue('mails', { backend: redisBackend(this.redis.url) })
    onTestFinished(() => queue.close())
    return queue
  }
}

/** Sends SIGTERM, and fulfils with the exit code. */
export async function stop(child: GuardedProcess): Promise<number | undefined> {
  child.signal('SIGTERM')
  await until('the process has ended', () => child.exitCode !== undefined)
  return child.exitCode
}

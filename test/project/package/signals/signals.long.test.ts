/** Real signals to the programs of `children`: beside servers and frameworks, and under the tools that start a process. */
import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, type TestContext } from 'vitest'
import { blocksOf } from '../../../support/examples/document-code.ts'
import { ROOT } from '../../../support/package/run.ts'
import { ProcessGroup } from '../../../support/process-group.real-time.ts'
import { pause } from '../../../support/real-time.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { until } from '../../../support/wait.ts'
import { installCopy } from '../frameworks/application.real-time.ts'
import type { Project } from '../project.ts'

/** Longer than the time in which a second signal counts as an echo. */
const LATER_MS = 600

const redis = await startRedis()
let project: Project

afterAll(() => redis.stop())
beforeAll(async () => {
  project = await installCopy('test/project/package/signals/children')
  const lines = blocksOf(readFileSync(join(ROOT, 'docs/guide/5-production.md'), 'utf8'), 'js').find((code) =>
    code.includes('app.close'),
  )
  for (const file of ['closing.js', 'watched.js'])
    project.write(file, readFileSync(join(project.folder, 'fastify.js'), 'utf8') + lines)
})

/** Fulfils when the worker runs. `finish` lets its job end. */
async function start(test: TestContext, command: string) {
  const folder = mkdtempSync(join(project.folder, 'test-'))
  const env = { ...process.env, TEST_FOLDER: folder, REDIS_URL: redis.url, npm_config_update_notifier: 'false' }
  const group = new ProcessGroup(test, command.split(' '), { cwd: project.folder, env })
  await group.hear(/working/)
  return Object.assign(group, { finish: () => writeFileSync(join(folder, 'finish'), '') })
}

async function startAndTerminate(test: TestContext, command: string) {
  const group = await start(test, command)
  group.leader.kill('SIGTERM')
  group.finish()
  return group
}

describe.concurrent('after the worker has stopped', () => {
  it('a process with Fastify and ioredis names both, and the next signal ends it', async (test) => {
    const service = await startAndTerminate(test, 'node fastify.js')
    expect(await service.hear(/MILLRACE_STUCK.*\n/)).toContain('Still open: 1 server, 1 connection.')
    service.leader.kill('SIGTERM')
    expect(await service.ended).toBe('SIGTERM')
  })

  it("the guide's two lines end that process", async (test) => {
    const service = await startAndTerminate(test, 'node closing.js')
    expect(await service.ended).toBe(0)
    expect(service.output).toContain('acked 1, released 0')
  })

  it('node --watch restarts the program that has those lines', async (test) => {
    const watcher = await start(test, 'node --watch watched.js')
    watcher.finish()
    // Node may not watch the file yet at the first save.
    await until('Node has seen a save', async () => {
      appendFileSync(join(project.folder, 'watched.js'), '\n')
      await pause(LATER_MS)
      return watcher.output.includes('Restarting')
    })
    expect(await watcher.hear(/acked.*working/s)).toContain('acked 1, released 0')
  })

  it('a child of node:cluster names its channel, and exits when it disconnects', async (test) => {
    const primary = await startAndTerminate(test, 'node cluster.js')
    expect(await primary.ended).toBe(0)
    expect(primary.output).toContain('Still open: the channel to the parent process')
  })

  it('a thread ends, if a message has stopped its worker', async (test) => {
    const main = await startAndTerminate(test, 'node thread.js')
    expect([await main.ended, main.output]).toEqual([0, 'working\nacked 1, released 0\n'])
  })
})

describe.concurrent('through npm and tsx', () => {
  it('the echo of one Ctrl-C does not kill the clean-up', async (test) => {
    const npm = await start(test, 'npm start')
    // So npm forwards the signal only when the work has ended.
    npm.leader.kill('SIGSTOP')
    npm.signalAll('SIGINT')
    await npm.hear(/stopped/)
    npm.leader.kill('SIGCONT')
    npm.finish()
    expect(await npm.hear(/endless \d/)).toBe('endless 0')
    await npm.ended
  })

  it('SIGTERM reaches a script with exec, and also stops a late worker that has no end', async (test) => {
    const npm = await startAndTerminate(test, 'npm start')
    expect(await npm.ended).toBe(0)
    expect(npm.output).toContain('endless 0, finite 1')
  })
})

describe.concurrent('in Nest', () => {
  it("Nest's second signal does not skip the drain", async (test) => {
    const nest = await start(test, 'node nest.js slow')
    nest.leader.kill('SIGTERM')
    await nest.hear(/resent/)
    await pause(LATER_MS)
    nest.finish()
    expect([await nest.hear(/acked.*/), await nest.ended]).toEqual(['acked 1, released 0', 0])
  })

  it("the user's second signal skips the drain", async (test) => {
    const nest = await start(test, 'node nest.js worker')
    nest.leader.kill('SIGINT')
    await nest.hear(/stopping/)
    await pause(LATER_MS)
    nest.leader.kill('SIGINT')
    expect([await nest.hear(/acked.*/), await nest.ended]).toEqual(['acked 0, released 1', 'SIGINT'])
  })

  it.for(['SIGTERM', 'SIGINT'])("after the worker, Nest's second %s ends the process", async (signal, test) => {
    const nest = await start(test, 'node nest.js worker')
    nest.leader.kill(signal)
    nest.finish()
    expect([await nest.hear(/acked.*/), await nest.ended]).toEqual(['acked 1, released 0', signal])
    expect(nest.output).not.toContain('MILLRACE_STUCK')
  })
})

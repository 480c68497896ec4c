/** Runs that end the process of their worker. These tests count lost leases, so only the test ends a lease. */
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Backend } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ATTEMPTS } from '../../src/contract/reserved/names.ts'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { endLeases } from '../support/end-leases.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { freshPath } from '../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { until } from '../support/workflow/world.ts'

ignoreStalls()

const program = await bundled(new URL('children/lethal.ts', import.meta.url))

/** The lease of a closure is a delayed message. Makes each such message due. */
async function endAttempts(backend: Backend): Promise<void> {
  const driver = backend.open('@workflow/lethal', { close: async () => {} })
  for (const { id } of (await driver.list('delayed', { limit: 100 })).items)
    if (id.includes(ATTEMPTS)) await driver.retry?.(id, { session: randomUUID(), seq: 1, floor: 1 })
  await driver.close()
}

/** Starts a run, and a new worker after each death, until the run has ended or is blocked. */
async function supervise(kind: string, id: string) {
  const server = kind === 'redis' ? await startRedis() : undefined
  const [url, log] = [server?.url ?? `sqlite:${freshPath()}`, freshPath()]
  const backend = server ? redisBackend(url) : sqliteBackend(url)
  onTestFinished(() => backend.close().then(() => server?.stop()))
  const flow = new Workflow('lethal', { backend })
  await flow.start(null, { id })
  const halted = until(() => flow.status(id).then((status) => status?.end ?? status?.blocked))
  for (let deaths = 0; ; deaths += 1) {
    const end = await Promise.race([halted, new Child(program, [url, log]).end().catch(() => {})])
    if (end) return { end, deaths, log }
    await endLeases(url)
    await endAttempts(backend)
  }
}

describe.each(['sqlite', 'redis'])('on %s', (kind) => {
  it('a branch that fails before it is awaited leaves the process alive', async () => {
    expect(await supervise(kind, 'branches')).toMatchObject({
      deaths: 0,
      end: { reason: expect.stringContaining('no car') },
    })
  })

  it('a closure that kills its process runs maxDeliveries times, and its predecessor once', async () => {
    const { end, log } = await supervise(kind, 'closure')
    expect(end).toMatchObject({ reason: expect.stringContaining('"kill" failed: its worker was lost') })
    expect(readFileSync(log, 'utf8')).toBe('before kill kill kill ')
  })

  it('a function that keeps killing its process is blocked', async () => {
    const error = expect.stringContaining('keeps losing its worker in its function')
    expect(await supervise(kind, 'exit')).toMatchObject({ deaths: 4, end: { error } })
  })
})

/** Workers of workflows and of a schedule freeze and die, again and again. `MILLRACE_SCALE=50` plays 500 runs. */
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import { consume } from 'millrace'
import type { Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { scaled } from '../support/scale.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { all, World } from '../support/workflow/world.ts'
import { type Begun, closuresOf, EVERY_MS, endOf, MESSAGES_OF_RUN, openApp } from './children/app.ts'

ignoreStalls()

const RUNS = scaled(10)
const program = await bundled(new URL('children/worker.ts', import.meta.url))
/** Longer than a lease. */
const FREEZE_MS = 1_500
/** A fault meets a worker after so many steps, and so many milliseconds more. */
const LIVES = await fc.sample(fc.tuple(fc.integer({ min: 1, max: Math.max(60, RUNS) }), fc.nat(20)), {
  seed: 1,
  numRuns: 999,
})

async function urlOf(kind: 'sqlite' | 'postgres' | 'redis', folder: string): Promise<string> {
  if (kind === 'sqlite') return `sqlite:${join(folder, 'app.db')}`
  const server = await (kind === 'redis' ? startRedis() : startPostgres())
  onTestFinished(() => server.stop())
  return server.url
}

/** The history has one end of each closure, and each attempt has seen the stored results in their stored order. */
async function expectClosuresStoredOnce(
  parent: Workflow<number, number>,
  number: number,
  begun: readonly Begun[],
): Promise<void> {
  const id = `run-${number}`
  const closures = (await parent.status(id))?.steps.filter(({ kind }) => kind === 'do')
  const ends = (await all(parent.watch(id))).filter((event) => event.type === 'step-ended')
  const stored = ends.flatMap(({ step }) => closures?.find(({ name }) => name === step) ?? [])
  expect(stored.map(({ name }) => name).sort()).toEqual(closuresOf(number).sort())
  const results = stored.map(({ end }) => end?.state === 'done' && end.result)
  for (const { run, seen = [] } of begun) if (run === id) expect(seen).toEqual(results.slice(0, seen.length))
}

it.each(['sqlite', 'postgres', 'redis'] as const)(
  `on %s, ${RUNS} runs end right through kills and freezes, each step and each slot is stored once, and nothing is left`,
  async (kind) => {
    const folder = mkdtempSync(join(tmpdir(), 'millrace-kills-'))
    const [url, log] = [await urlOf(kind, folder), join(folder, 'steps')]
    const { backend, twice, ticks, child, parent, schedules } = openApp(url)
    onTestFinished(() => backend.close())
    await Promise.all(range(RUNS).map((number) => parent.start(number, { id: `run-${number}` })))
    const slots: number[] = []
    const stop = new AbortController()
    const source = ticks.source({ leaseMs: 60_000 })
    const taking = consume(source, ({ headers }) => slots.push(Number(headers['millrace-slot'])), {
      signal: stop.signal,
    })

    let [lives, isOver] = [0, false]
    const faults = { SIGKILL: 0, SIGSTOP: 0 }
    const ends = Promise.all(range(RUNS).map((number) => parent.outcome(`run-${number}`))).finally(
      () => (isOver = true),
    )
    const strike = async (worker: Child<number>, signal: keyof typeof faults) => {
      const [steps, ms] = LIVES[lives++ % LIVES.length]
      // The first faults come early, so that few runs meet several too.
      const count = worker.said.length + Math.min(steps, 2 + lives ** 2)
      await Promise.race([worker.hear((begun) => begun === count).then(() => sleep(ms, faults[signal]++)), ends])
      worker.process.kill(signal)
    }
    const strikeAgainAndAgain = async (life: number) => {
      for (; !isOver; life++) {
        const worker = new Child<number>(program, [url, log])
        if (life % 2 === 0) {
          await strike(worker, 'SIGSTOP')
          await sleep(FREEZE_MS)
          worker.process.kill('SIGCONT')
        }
        await strike(worker, 'SIGKILL')
        await worker.kill()
      }
    }
    await Promise.all(range(2).map(strikeAgainAndAgain))

    expect(await ends).toEqual(range(RUNS).map(endOf))
    const messages = RUNS * MESSAGES_OF_RUN
    const steps = messages + range(RUNS).flatMap(closuresOf).length
    expect(await twice.stats()).toMatchObject({ enqueuedTotal: messages, forwardedTotal: messages, dead: 0 })
    const begun: Begun[] = readFileSync(log, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line))
    expect(new Set(begun.map(({ id }) => id)).size).toBe(steps)
    for (const number of range(RUNS)) await expectClosuresStoredOnce(parent, number, begun)

    // The schedule must have outlived the last kill.
    const lastKillAt = Date.now()
    const last = new Child(program, [url, log])
    await expect.poll(() => Math.max(...slots)).toBeGreaterThan(lastKillAt)
    await Promise.all([parent, child].map(new World(backend).forgetRuns))
    await last.kill()
    await schedules.remove('tick')
    await expect.poll(() => ticks.stats()).toMatchObject({ ready: 0, claimed: 0 })
    stop.abort()
    await taking
    const first = Math.min(...slots)
    expect(slots.toSorted()).toEqual(slots.map((_, index) => first + index * EVERY_MS))
    expect(faults.SIGKILL).toBeGreaterThan(1)
    expect(faults.SIGSTOP).toBeGreaterThan(0)
    console.log(kind, { runs: RUNS, steps, attempts: begun.length, ...faults })
  },
  scaled(200_000),
)

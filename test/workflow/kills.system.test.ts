/** Workers of workflows and of a schedule die by SIGKILL, again and again. */
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import fc from 'fast-check'
import { consume } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../src/testing/conformance/wait.js'
import { bundled } from '../support/bundled.js'
import { Child } from '../support/child.js'
import { scaled } from '../support/scale.js'
import { startRedis } from '../support/servers/redis-server.js'
import { EVERY_MS, endOf, openApp, STEPS_OF_RUN } from './children/app.js'

const RUNS = scaled(12)
const program = await bundled(new URL('children/worker.ts', import.meta.url))
/** A worker dies after so many steps, and so many milliseconds more. */
const LIVES = fc.sample(fc.tuple(fc.integer({ min: 1, max: 60 }), fc.nat(20)), {
  seed: 1,
  numRuns: 999,
})

async function urlOf(kind: 'sqlite' | 'redis', folder: string): Promise<string> {
  if (kind === 'sqlite') return `sqlite:${join(folder, 'app.db')}`
  const server = await startRedis()
  onTestFinished(() => server.stop())
  return server.url
}

it.each(['sqlite', 'redis'] as const)(
  `on %s, ${RUNS} runs end right through kills, each step is stored once, and each slot comes once`,
  async (kind) => {
    const folder = mkdtempSync(join(tmpdir(), 'millrace-kills-'))
    const [url, log] = [await urlOf(kind, folder), join(folder, 'steps')]
    const { backend, twice, ticks, parent, schedules } = openApp(url)
    onTestFinished(() => backend.close())
    await Promise.all(range(RUNS).map((number) => parent.start(number, { id: `run-${number}` })))
    const slots: number[] = []
    const stop = new AbortController()
    const source = ticks.source({ leaseMs: 60_000 })
    const taking = consume(source, ({ headers }) => slots.push(Number(headers['millrace-slot'])), {
      signal: stop.signal,
    })

    let [lives, kills, isOver] = [0, 0, false]
    const ends = Promise.all(range(RUNS).map((number) => parent.outcome(`run-${number}`))).finally(
      () => (isOver = true),
    )
    const killAgainAndAgain = async () => {
      while (!isOver) {
        const [steps, ms] = LIVES[lives++ % LIVES.length]
        const worker = new Child<number>(program, [url, log])
        await Promise.race([worker.hear((begun) => begun === steps).then(() => sleep(ms, kills++)), ends])
        await worker.kill()
      }
    }
    await Promise.all([killAgainAndAgain(), killAgainAndAgain()])

    expect(await ends).toEqual(range(RUNS).map(endOf))
    const steps = RUNS * STEPS_OF_RUN
    expect(await twice.stats()).toMatchObject({ enqueuedTotal: steps, forwardedTotal: steps, dead: 0 })
    const begun = readFileSync(log, 'utf8').trimEnd().split('\n')
    expect(new Set(begun).size).toBe(steps)

    // The schedule must have outlived the last kill.
    const lastKillAt = Date.now()
    const last = new Child(program, [url, log])
    await expect.poll(() => Math.max(...slots)).toBeGreaterThan(lastKillAt)
    await last.kill()
    await schedules.remove('tick')
    await expect.poll(() => ticks.stats()).toMatchObject({ ready: 0, claimed: 0 })
    stop.abort()
    await taking
    const first = Math.min(...slots)
    expect(slots.toSorted()).toEqual(slots.map((_, index) => first + index * EVERY_MS))
    expect(kills).toBeGreaterThan(1)
  },
  scaled(200_000),
)

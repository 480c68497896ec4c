/** The limits of runs on real stores: with a large backlog, and with workers that freeze and die. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { scaled } from '../support/scale.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { all, on, range, until, World } from '../support/workflow/world.ts'
import type { Kind } from './children/limited.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const program = await bundled(new URL('children/limited.ts', import.meta.url))

const KINDS: readonly Kind[] = ['plain', 'restarts', 'fails', 'parent']
/** More than the 1,000 messages that one operation of a store moves. */
const BACKLOG = scaled(1_500)
const RUNS = scaled(12)
const [PER_KEY, MAX_RUNNING] = [2, 3]
/** Longer than a lease. */
const FREEZE_MS = 1_500

/** The most pieces of work that were open at once. Only the first attempt of a closure counts: a frozen worker may add a late one. */
function mostAtOnce(lines: readonly string[], counts: (run: string) => boolean): number {
  let [open, most] = [0, 0]
  for (const line of new Set(lines)) {
    const [edge, run = ''] = line.split(/[ /]/)
    if (counts(run)) open += edge === 'open' ? 1 : -1
    most = Math.max(most, open)
  }
  return most
}

describe.each(['sqlite', 'postgres', 'redis'] as const)('on %s', (kind) => {
  it(`with ${BACKLOG} queued runs of one key, the run of another key begins among the next two`, () =>
    on(empty(kind).backend(), async ({ flow, deploy, log }) => {
      const order = flow(undefined, { limits: { maxRunning: 4 }, checkMs: 60_000 })
      for (const _ of range(BACKLOG / 500)) await Promise.all(range(500).map(() => order.start(null, { key: 'large' })))
      // The test ends one run at a time, so a slow run lets no other run pass.
      const held: (() => void)[] = []
      const hold = (id: string) => () => new Promise<void>((end) => held.push(end) && log.push(id))
      deploy(order, (run) => run.do('work', hold(run.id)), { drainMs: 0, graceMs: 0 })
      async function letNextBegin() {
        await until(() => held.length === 4)
        held.shift()?.()
        await until(() => held.length === 4)
      }
      for (const _ of range(4)) await letNextBegin()
      await order.start(null, { id: 'r', key: 'small' })
      // The large key may have the turn before the small one.
      for (const _ of range(2)) await letNextBegin()
      expect(log.slice(8)).toContain('r')
      for (const end of held) end()
    }))

  it(
    'through kills and freezes no limit is exceeded, and no place stays taken',
    async () => {
      const store = empty(kind)
      const backend = store.backend()
      const log = join(mkdtempSync(join(tmpdir(), 'millrace-turns-')), 'work')
      const args = [store.url, log, String(MAX_RUNNING)]
      const limits = { perKey: { concurrency: PER_KEY }, limits: { maxRunning: MAX_RUNNING } }
      const flow = new Workflow<Kind>('limited', { backend, ...limits })
      for (const n of range(RUNS)) await flow.start(KINDS[n % 4], { id: `r${n}`, key: n % 3 === 0 ? 'b' : 'a' })
      await flow.start('plain', { id: 'cancelled', key: 'a', priority: 9 })
      const follow = async (id: string): Promise<string> => {
        if ((await flow.outcome(id)).state === 'done') return 'done'
        writeFileSync(`${log}.${id}.mended`, '')
        await Promise.all([flow.retry(id), flow.cancel('cancelled')])
        return (await flow.outcome(id)).state
      }
      let isOver = false
      const ends = Promise.all(range(RUNS).map((n) => follow(`r${n}`))).finally(() => (isOver = true))

      const faults = { SIGKILL: 0, SIGSTOP: 0 }
      const strike = async (worker: Child<number>, signal: keyof typeof faults, life: number) => {
        const count = worker.said.length + 2 + (life % 7)
        await Promise.race([
          worker.hear((notes) => notes === count).then(() => sleep((life * 13) % 70, faults[signal]++)),
          ends,
        ])
        worker.process.kill(signal)
      }
      const strikeAgainAndAgain = async (life: number) => {
        for (; !isOver; life += 3) {
          const worker = new Child<number>(program, args)
          if (life % 2 === 0) {
            await strike(worker, 'SIGSTOP', life)
            await sleep(FREEZE_MS)
            worker.process.kill('SIGCONT')
          }
          await strike(worker, 'SIGKILL', life)
          await worker.kill()
        }
      }
      await Promise.all(range(2).map(strikeAgainAndAgain))

      expect(await ends).toEqual(Array(RUNS).fill('done'))
      const lines = readFileSync(log, 'utf8').trimEnd().split('\n')
      const keyOf = new Map((await all(flow.list())).map(({ id, key }) => [id, key]))
      expect(mostAtOnce(lines, () => true)).toBe(MAX_RUNNING)
      for (const key of ['a', 'b'])
        expect(mostAtOnce(lines, (run) => keyOf.get(run) === key)).toBeLessThanOrEqual(PER_KEY)
      const last = new Child(program, args)
      await expect.poll(() => new World(backend).ticketsOf(flow)).toEqual({ queued: 0, placed: 0 })
      await last.kill()
      expect(Math.min(faults.SIGKILL, faults.SIGSTOP)).toBeGreaterThan(0)
      console.log(kind, { runs: RUNS, notes: lines.length, ...faults })
    },
    scaled(200_000),
  )
})

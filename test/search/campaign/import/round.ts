/** One long import on a real store: process after process works on one CSV file, until a stop or a kill ends it. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { consume, Queue } from 'millrace'
import type { Customer, Upload } from '../../../../examples/import/pipeline.ts'
import { backendOf, type Target } from '../../../support/campaign-target.ts'
import { Random } from '../../../support/random.ts'
import { DEPLOYMENTS } from '../deployments.ts'
import { keepIfBroken, notesIn, type Round } from '../record.ts'
import { Ledger } from './ledger.ts'
import type { Orders, Save } from './worker.ts'

export const IMPORT_WORKER = new URL('worker.ts', import.meta.url)
export const IMPORT_STORES = ['sqlite', 'redis', 'postgres'] as const

export interface ImportPlan {
  readonly rows: number
  readonly badRows: number
  readonly stops: number
  readonly kills: number
  readonly leaseMs: number
  /** A kill may cost the work of so much real time. */
  readonly maxLossMs: number
  readonly nodeFlags?: readonly string[]
  readonly afterKill?: (target: Target) => Promise<void>
}

export const FULL_IMPORT: ImportPlan = {
  rows: 1_000_000,
  badRows: 100,
  stops: 50,
  kills: 10,
  leaseMs: 5_000,
  maxLossMs: 1_500,
}

/** A process that is killed gets so many times the rows of one that is stopped. It must work for longer than a kill may cost. */
const LONG_LIFE = 10
/** A store delays a message after ten releases in a row. A small file may end during the drain. */
const AFTER_A_STOP = ['ready', 'delayed', 'done']

export async function playImport(
  store: (typeof IMPORT_STORES)[number],
  seed: number,
  program: string,
  plan: ImportPlan,
): Promise<Round> {
  const [random, ledger] = [new Random(seed), new Ledger()]
  const folder = mkdtempSync(join(tmpdir(), 'millrace-import-'))
  const { upload, rows, bad } = writeFile(join(folder, 'customers.csv'), plan, random)
  const faults = drawFaults(plan, random)
  const deployment = await DEPLOYMENTS[store](folder)
  const target = deployment.targetOf((port) => port)
  const backend = backendOf(target)
  const history: string[] = []

  async function runProcess(fault: Orders['fault'], number: number): Promise<void> {
    const own = mkdirSync(join(folder, `${number}`), { recursive: true }) as string
    const orders: Orders = {
      target,
      fault,
      seed: random.below(2 ** 30),
      leaseMs: plan.leaseMs,
      notes: join(own, 'saves.jsonl'),
    }
    const child = spawn(process.execPath, [
      '--max-old-space-size=256',
      ...(plan.nodeFlags ?? []),
      program,
      JSON.stringify(orders),
    ])
    const [errors, [code, signal]] = await Promise.all([text(child.stderr), once(child, 'close')])
    const [saves, isKill] = [notesIn<Save>(own), fault?.signal === 'SIGKILL']
    const line = `process ${number}, ${JSON.stringify(fault)}: ended with ${signal ?? code}\n${errors}`
    history.push(line)
    ledger.expect('no process crashes', isKill ? signal === 'SIGKILL' : code === 0, line)
    ledger.add(saves, isKill)
    if (isKill) await plan.afterKill?.(target)
  }

  try {
    const uploads = new Queue<Upload>('uploads', { backend })
    const { id } = await uploads.enqueue(upload)
    for (const [number, fault] of [...faults, undefined].entries()) {
      await runProcess(fault, number)
      if (fault?.signal === 'SIGKILL') continue
      const { state } = await uploads.explain(id)
      ledger.expect(
        'a stop releases the file, and the last process acks it',
        (fault ? AFTER_A_STOP : ['done']).includes(state),
        `after process ${number} it is ${state}`,
      )
    }
    const setAside: number[] = []
    const badRows = new Queue<Customer>('bad-rows', { backend, leaseMs: plan.leaseMs })
    await consume(badRows.source({ until: 'empty' }), ({ payload }) => void setAside.push(payload.row))
    ledger.expect(
      'each bad row is set aside once, and no other',
      `${setAside.sort()}` === `${[...bad].sort()}`,
      `${setAside}`,
    )
  } finally {
    await backend.close()
    await deployment.stop()
  }

  const { violations, kills, longestLossMs, mostHeapBytes } = ledger
  ledger.expectNone(
    'each good row is saved, and no other',
    rows.filter((row) => ledger.isSaved(row) === bad.has(row)),
  )
  ledger.expect('a kill costs about a second of work', longestLossMs <= plan.maxLossMs, `${longestLossMs} ms`)
  return {
    counts: {
      rows: plan.rows,
      'bad rows': bad.size,
      'repeats after kills': kills.reduce((sum, { repeats }) => sum + repeats, 0),
    },
    peaks: {
      'ms of work lost to a kill': Math.round(longestLossMs),
      'MB of heap': Math.round(mostHeapBytes / 2 ** 20),
    },
    faults: faults.map(({ signal }) => signal),
    violations,
    history: keepIfBroken(folder, violations, () => history),
  }
}

/** The header is row 1. A name has more bytes than letters, so a checkpoint that confused them would miss its row. */
function writeFile(path: string, plan: ImportPlan, random: Random) {
  const rows = Array.from({ length: plan.rows }, (_, index) => index + 2)
  const bad = new Set<number>()
  while (bad.size < plan.badRows) bad.add(random.pick(rows))
  const lines = rows.map((row) => `${row}${bad.has(row) ? '.' : '@'}example.com,"Weiß, Jürgen",Köln\r\n`)
  writeFileSync(path, `email,name,city\r\n${lines.join('')}`)
  return { upload: { path, modifiedAt: statSync(path).mtimeMs }, rows, bad }
}

/** Spreads the faults over the file, and leaves the last process a long life too. */
function drawFaults({ rows, stops, kills }: ImportPlan, random: Random): NonNullable<Orders['fault']>[] {
  const share = Math.floor(rows / (stops + (kills + 1) * LONG_LIFE))
  let row = 0
  return random.shuffled([...Array(stops).fill('SIGTERM'), ...Array(kills).fill('SIGKILL')]).map((signal) => {
    row += signal === 'SIGKILL' ? LONG_LIFE * share : share
    return { signal, row }
  })
}

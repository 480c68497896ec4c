/** Plays the bad day: three files with troubles, then a small file each second for a minute, a deploy each 20 s, and an outage. */
import { addAbortListener, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { startApi } from './api.ts'
import { Fleet } from './fleet.ts'
import type { TenantFile } from './pipeline.ts'

export interface DayOptions {
  readonly store: string
  send(file: TenantFile): Promise<unknown>
  /** The program of the workers. Default: worker.ts. */
  readonly worker?: URL | string
  /** Shrinks the day: its durations, its large file and the number of small files. */
  readonly scaled?: (amount: number) => number
  /** Ends the day early. Otherwise it ends when each file but the hanging one is saved. */
  readonly signal?: AbortSignal
  /** Repeats the day until `signal` aborts. A deploy then waits for the new workers' first reports, so a dashboard always has a pipeline to draw. */
  readonly isOnShow?: boolean
}

export interface Day {
  /** All but the hanging one, each with the time from its enqueue to its last row. That is infinite if it has not ended. */
  readonly files: readonly (TenantFile & { readonly ms: number; readonly isBeforeOutage: boolean })[]
  /** The payments for the hanging file count too, but its rows do not count as needed. */
  readonly paidPerNeededRow: number
  readonly refusedCalls: number
  readonly savesInOutage: number
  readonly deploys: number
}

const WORKER = new URL('worker.ts', import.meta.url)
/** Longer than five attempts of a message take. */
export const OUTAGE_MS = 20_000

export async function playDay({
  store,
  send,
  worker = WORKER,
  scaled = (all) => all,
  signal,
  isOnShow = false,
}: DayOptions): Promise<Day> {
  const api = await startApi(scaled(30_000))
  const fleet = new Fleet(worker, [store, api.url])
  const end = new AbortController()
  const ended = once(end.signal, 'abort')
  using _listener = signal && addAbortListener(signal, () => end.abort())
  const goesOnAfter = (ms: number) => sleep(ms, true, { signal: end.signal }).catch(() => false)
  const files: Day['files'][number][] = []
  const saves: Promise<unknown>[] = []
  let deploys = 0

  async function upload(tenant: string, rows: number, isBeforeOutage = true): Promise<void> {
    const file = { tenant, name: `${tenant}/${files.length}.csv`, rows }
    const [timed, sentAt] = [{ ...file, ms: Number.POSITIVE_INFINITY, isBeforeOutage }, performance.now()]
    files.push(timed)
    saves.push(api.whenSaved(file).then(() => (timed.ms = performance.now() - sentAt)))
    await send(file)
  }

  async function uploadAll(): Promise<void> {
    await send({ tenant: 'hanging', name: 'hanging/0.csv', rows: 150 })
    await upload('limited', 150)
    await upload('large', scaled(6_000))
    const filesBeforeOutage = Math.floor(0.75 * scaled(60))
    for (let n = 0; n < scaled(60) && (await goesOnAfter(1_000)); n += 1) {
      if (n === filesBeforeOutage) api.beginOutage(scaled(OUTAGE_MS))
      await upload(`small-${n % 12}`, 5 + ((n * 7) % 30), n < filesBeforeOutage)
    }
  }

  async function keepUploading(): Promise<void> {
    do await uploadAll().then(() => Promise.race([Promise.all(saves.splice(0)), ended]))
    while (isOnShow && !end.signal.aborted)
    end.abort()
  }

  async function keepDeploying(): Promise<void> {
    const [beganAt, everyMs] = [performance.now(), scaled(20_000)]
    while (await goesOnAfter(everyMs - ((performance.now() - beganAt) % everyMs))) {
      await fleet.deploy(isOnShow ? ended : undefined)
      deploys += 1
    }
  }

  await fleet.deploy()
  await Promise.all([keepUploading(), keepDeploying()])
  await fleet.stop()
  api.close()
  const needed = files.reduce((sum, { rows }) => sum + rows, 0)
  const { paid, refused, unavailable } = api.usage
  return { files, paidPerNeededRow: paid / needed, refusedCalls: refused, savesInOutage: unavailable, deploys }
}

/**
 * `limited URL LOG PLACES`: works on runs with limits until it is killed. Appends to the log when a run begins and ends a piece of work.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { NonRetryableError, type Run, Workflow } from 'millrace/workflow'
import { openApp } from './app.ts'

export type Kind = 'plain' | 'restarts' | 'fails' | 'parent'

const [url = '', log = '', places = ''] = process.argv.slice(2)
const { backend } = openApp(url)
// The limits are in the store.
const flow: Workflow<Kind> = new Workflow<Kind>('limited', { backend, leaseMs: 1_000, onWarning() {} })
let notes = 0

function note(edge: 'open' | 'close', piece: string): void {
  appendFileSync(log, `${edge} ${piece}\n`)
  notes += 1
  process.send?.(notes)
}

/** No piece ends until each place has had one. Otherwise only luck would let short pieces overlap between the kills. */
async function untilAllPlacesAreUsed(): Promise<void> {
  do await sleep(60)
  while (new Set(readFileSync(log, 'utf8').match(/^open .*/gm)).size < Number(places))
}

/** The run must keep its place from the first closure to the last. */
async function work(run: Run, name: string): Promise<void> {
  await run.do('open', () => note('open', `${run.id}/${name}`))
  await run.sleep('nap', 30)
  await run.do('close', () => untilAllPlacesAreUsed().then(() => note('close', `${run.id}/${name}`)))
}

await flow.work(
  async (run, kind) => {
    await work(run, kind)
    if (kind === 'restarts') return run.restart('plain')
    if (kind === 'parent') await run.step('child', flow, 'plain')
    if (kind === 'fails')
      await run.do('fail', () => {
        if (!existsSync(`${log}.${run.id}.mended`)) throw new NonRetryableError('not mended')
      })
    if (kind !== 'plain') await work(run, 'afterwards')
  },
  { onFailure() {} },
)

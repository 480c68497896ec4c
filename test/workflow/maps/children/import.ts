/** An import whose steps append their effects to a file, so that the effects survive a `kill -9`. */
import { appendFileSync } from 'node:fs'
import type { Backend } from 'millrace'
import { NonRetryableError, Task, Workflow } from 'millrace/workflow'

export const ROWS = Array.from({ length: 12 }, (_, n) => n)
export const isBad = (row: number): boolean => row % 3 === 1

export function openImport(backend: Backend, file: string) {
  const shared = { backend, leaseMs: 600_000, onWarning() {} }
  // Without outcomes the store takes an id again at once. So it would count an input that was sent twice.
  const save = new Task<number, null>('save', { ...shared, maxDeliveries: 1_000, retention: { maxOutcomes: 0 } })
  const imports = new Workflow<null, string>('imports', shared)
  const note = (effect: string): null => appendFileSync(file, `${effect}\n`) ?? null
  const work = (isRepaired: boolean, signal?: AbortSignal) => {
    const options = { onFailure() {}, ...(signal && { signal }) }
    const saveRow = (row: number) => {
      if (isBad(row) && !isRepaired) throw new NonRetryableError('no address')
      return note(`row ${row}`)
    }
    return [
      save.work(({ payload }) => saveRow(payload), options),
      imports.work(async (run) => {
        const ends = await run.mapSettled('rows', save, ROWS, { concurrency: 2 })
        const failed = ends.filter(({ state }) => state !== 'done').length
        await run.do('invoice', () => note('invoice'))
        await run
          .do('charge', () => note('charge') ?? Promise.reject(new NonRetryableError('declined')))
          .catch(() => {})
        const report = await run.do('report', () => note('report') ?? `${failed} failed`, { maxDeliveries: 1_000 })
        if (failed > 0) throw new Error(report)
        return report
      }, options),
    ]
  }
  return { save, imports, work }
}

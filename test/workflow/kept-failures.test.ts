/** A run for which a retry has work to do is work that was never done, as a dead letter is. */
import { NonRetryableError } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, wait } from '../support/workflow/world.ts'

const DAY_MS = 86_400_000
const refuses = () => Promise.reject(new NonRetryableError('no'))

const WORK = {
  done: async () => {},
  failed: (run) => run.do('ship', refuses),
  undone: (run) => charged(run, () => {}),
  'failed refund': (run) => charged(run, refuses),
}

function charged(run, refund) {
  run.undo('refund', refund)
  return run.do('charge', () => {}).then(() => run.do('ship', refuses))
}

it.each([
  [{}, ['failed', 'failed refund']],
  [{ keepMs: 7 * DAY_MS }, []],
])('with the options %j, the runs %j outlast eight days, until they are deleted', (options, kept) =>
  inVirtualTime(async ({ flow, deploy }) => {
    const orders = flow(undefined, { ...options, onWarning() {} })
    const work = (run, id) => WORK[id](run)
    const ids = Object.keys(WORK)
    const left = async () => (await Promise.all(ids.map(async (id) => ((await orders.status(id)) ? id : [])))).flat()
    for (const id of ids) await orders.start(id, { id })
    expect([await orders.delete('done'), await orders.delete('none')]).toEqual(['open', 'unknown'])
    const stop = deploy(orders, work)
    for (const id of ids) await orders.outcome(id)
    await wait(1_000).then(stop)
    await wait(8 * DAY_MS)
    deploy(orders, work)
    await wait(1_000)
    expect(await left()).toEqual(kept)
    for (const id of kept) expect(await orders.delete(id)).toBe('deleting')
    await wait(1_000)
    expect(await left()).toEqual([])
  }),
)

/** Lists the failed inputs of a map, and runs them again. */
import { NonRetryableError } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case } from '../../support/workflow/world.ts'

export const failedInputs: Record<string, Case> = {
  async 'failed inputs of any size are listed and retried, and are deleted with their run'(world) {
    const { task, flow, note, log, forgetRuns } = world
    const rows = ['good', 'bad', `bad ${'\u0001'.repeat(150_000)}`]
    let isRepaired = false
    const save = task<string, null>(({ payload }) => {
      if (payload.startsWith('bad') && !isRepaired) throw new NonRetryableError('no address')
      return null
    })
    const imports = flow(async (run) => {
      const ends = await run.mapSettled('rows', save, rows)
      await run.do('report', note('report'))
      if (ends.some(({ state }) => state !== 'done')) throw new Error('some rows have failed')
    })
    await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
    const failed = { step: 'rows', state: 'failed', reason: 'NonRetryableError: no address' }
    expect(await all(imports.failures('r'))).toEqual([1, 2].map((index) => ({ ...failed, index, input: rows[index] })))

    isRepaired = true
    await imports.retry('r', { step: 'rows', repeat: [] })
    expect((await imports.outcome('r')).state).toBe('done')
    expect(await all(imports.failures('r'))).toEqual([])
    expect(log).toEqual(['report'])
    await forgetRuns(imports)
  },
}

/** `workflow.retry(id, { step })`, and the answer of a plain retry that leaves failed inputs alone. */
import { NonRetryableError, type Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, untilStep, type World } from '../../support/workflow/world.ts'
import { failedImport, ROWS } from './import.ts'

const ALL_SAVED = { state: 'done', result: ROWS.map((row) => row.toUpperCase()) }

function report({ note }: World) {
  return (run: Run, failed: number) => run.do('report', note(`${failed} failed`))
}

/** A step after the map whose card is always declined. */
function charge({ log }: World) {
  return (run: Run) =>
    run.do('charge', () => {
      log.push('charge')
      throw new NonRetryableError('declined')
    })
}

describe('a retry with step', () => {
  it('runs only the failed inputs again, with their ids, and repeats the steps in repeat', () =>
    inVirtualTime(async (world) => {
      const { imports, firstCalls, calls, repair } = await failedImport(world, report(world))
      repair()
      expect(await imports.retry('r', { step: 'rows', repeat: ['report'] })).toBe('retrying')
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
      expect(calls).toEqual(firstCalls.filter(({ row }) => row.startsWith('bad')))
      expect(world.log).toEqual(['2 failed', '0 failed'])
    }))

  it('keeps the later steps with an empty repeat, and does not warn about them', () =>
    inVirtualTime(async (world) => {
      const warnings: unknown[] = []
      const { imports, repair } = await failedImport(world, report(world), { onWarning: (each) => warnings.push(each) })
      repair()
      await imports.retry('r', { step: 'rows', repeat: [] })
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
      expect(world.log).toEqual(['2 failed'])
      expect(warnings).toEqual([])
    }))

  it('needs no repeat if no step began after the map', () =>
    inVirtualTime(async (world) => {
      const { imports, repair } = await failedImport(world)
      repair()
      expect(await imports.retry('r', { step: 'rows' })).toBe('retrying')
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
    }))

  it('can follow another such retry whose inputs have failed again', () =>
    inVirtualTime(async (world) => {
      const { imports, calls, repair } = await failedImport(world, report(world))
      await imports.retry('r', { step: 'rows', repeat: [] })
      expect((await imports.outcome('r')).state).toBe('failed')
      repair()
      await imports.retry('r', { step: 'rows', repeat: ['report'] })
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
      expect(calls.map(({ row }) => row)).toEqual(['bad bob', 'bad dee', 'bad bob', 'bad dee'])
      expect(world.log).toEqual(['2 failed', '0 failed'])
    }))

  it('does not charge a declined card again whose failure the function has handled', () =>
    inVirtualTime(async (world) => {
      const { imports, repair } = await failedImport(world, (run) => charge(world)(run).catch(() => {}))
      repair()
      await imports.retry('r', { step: 'rows', repeat: [] })
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
      expect(world.log).toEqual(['charge'])
    }))

  it('does not charge a declined card again that has failed the run, but a later plain retry does', () =>
    inVirtualTime(async (world) => {
      const { imports, calls, repair } = await failedImport(world, charge(world))
      repair()
      await imports.retry('r', { step: 'rows', repeat: [] })
      expect(await imports.outcome('r')).toMatchObject({ state: 'failed', reason: expect.stringContaining('declined') })
      expect(calls).toHaveLength(2)
      expect(world.log).toEqual(['charge'])
      await imports.retry('r').then(() => imports.outcome('r'))
      expect(calls).toHaveLength(2)
      expect(world.log).toEqual(['charge', 'charge'])
    }))

  it('runs a failed later step again if repeat names it', () =>
    inVirtualTime(async (world) => {
      const { imports } = await failedImport(world, charge(world))
      await imports.retry('r', { step: 'rows', repeat: ['charge'] }).then(() => imports.outcome('r'))
      expect(world.log).toEqual(['charge', 'charge'])
    }))

  it('resumes a later step that the failure of the run has stopped', () =>
    inVirtualTime(async (world) => {
      const mail = world.task<null, null>()
      const { imports, repair } = await failedImport(world, async (run, failed) => {
        const sending = run.step('mail', mail, null)
        await (failed > 0 ? Promise.race([sending, run.sleep('patience', 10)]) : sending)
      })
      repair()
      void mail.work(() => world.note('mail')() && null, world.quiet)
      await imports.retry('r', { step: 'rows', repeat: [] })
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
      expect(world.log).toEqual(['mail'])
    }))

  it('resumes the failed child runs of a map at their failed steps', () =>
    inVirtualTime(async ({ flow, note, log }) => {
      let isDown = true
      const child = flow<string, void>(async (run, name) => {
        await run.do('reserve', note(`reserve ${name}`))
        if (name === 'bob' && isDown) throw new Error('down')
      })
      const parent = flow(async (run) => {
        const ends = await run.mapSettled('orders', child, ['ada', 'bob'])
        await run.do('report', note('report'))
        if (ends.some(({ state }) => state !== 'done')) throw new Error('some have failed')
      })
      await parent.start(null, { id: 'r' }).then(() => parent.outcome('r'))
      isDown = false
      await parent.retry('r', { step: 'orders', repeat: [] })
      expect((await parent.outcome('r')).state).toBe('done')
      expect(log).toEqual(['reserve ada', 'reserve bob', 'report'])
    }))
})

describe('a retry with step is refused, and changes nothing,', () => {
  it.each([
    ['without repeat if a step began after it', { step: 'rows' }, /began after it.*"report"/],
    ['for a step without failures', { step: 'report', repeat: [] }, /steps with failures are: "rows"/],
    ['for a misspelt step', { step: 'row', repeat: [] }, /steps with failures are: "rows"/],
    ['for a misspelt name in repeat', { step: 'rows', repeat: ['reprot'] }, /cannot repeat "reprot"/],
    ['if repeat names the map in place of step', { repeat: ['rows'] }, /pass it as "step"/],
  ])('%s', (_, options, message) =>
    inVirtualTime(async (world) => {
      const { imports, end } = await failedImport(world, report(world))
      await expect(imports.retry('r', options)).rejects.toMatchObject({
        name: 'InvalidOptionError',
        message: expect.stringMatching(message),
      })
      expect(await imports.outcome('r')).toEqual(end)
    }),
  )

  it('if it would have to keep the later steps of a loop that share a name', () =>
    inVirtualTime(async (world) => {
      const { imports } = await failedImport(world, async (run) => {
        for (const to of ['ada', 'cy']) await run.do('mail', world.note(to))
      })
      await expect(imports.retry('r', { step: 'rows', repeat: [] })).rejects.toThrow(/several calls have that name/)
    }))

  it('while the run is open', () =>
    inVirtualTime(async ({ flow, failing }) => {
      const save = failing()
      const imports = flow((run) => run.mapSettled('rows', save, ['a', 'b']).then(() => run.waitFor('go')))
      await imports.start(null, { id: 'r' })
      await untilStep(imports, 'go')
      await expect(imports.retry('r', { step: 'rows', repeat: [] })).rejects.toThrow(/has not ended yet/)
    }))

  it('for a done run', () =>
    inVirtualTime(async ({ flow, failing }) => {
      const save = failing()
      const imports = flow(async (run) => (await run.mapSettled('rows', save, ['a', 'b'])).length)
      await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
      expect(await imports.retry('r', { step: 'rows' })).toBe('finished')
      expect(await imports.outcome('r')).toEqual({ state: 'done', result: 2 })
    }))

  it.each([
    ['has succeeded', () => {}],
    ['has failed', () => Promise.reject(new NonRetryableError('no refund'))],
  ])('after an undo that %s', (_, refund) =>
    inVirtualTime(async (world) => {
      const { imports } = await failedImport(world, async (run) => run.undo('refund', refund))
      expect(await imports.retry('r', { step: 'rows', repeat: [] })).toBe('undone')
    }),
  )
})

describe('a plain retry', () => {
  it("answers 'replaying' if a step follows the map, and sends no input", () =>
    inVirtualTime(async (world) => {
      const { imports, end, calls, repair } = await failedImport(world, report(world))
      repair()
      expect(await imports.retry('r')).toBe('replaying')
      expect(await imports.outcome('r')).toEqual(end)
      expect(calls).toEqual([])
    }))

  it('runs the failed inputs again if the function throws directly after the map', () =>
    inVirtualTime(async (world) => {
      const { imports, repair } = await failedImport(world)
      repair()
      expect(await imports.retry('r')).toBe('retrying')
      expect(await imports.outcome('r')).toEqual(ALL_SAVED)
    }))

  it('never resends the rows that a fallback has delivered', () =>
    inVirtualTime(async (world) => {
      const post = world.noting()
      const { imports, calls, repair } = await failedImport(world, async (run) => {
        await run.map('by post', post, ['bob', 'dee'])
        await charge(world)(run)
      })
      repair()
      expect(await imports.retry('r')).toBe('retrying')
      await imports.outcome('r')
      expect(calls).toEqual([])
      expect(world.log).toEqual(['bob', 'dee', 'charge', 'charge'])
    }))

  it("answers 'retrying' if no step has failed, because only the function needs another try", () =>
    inVirtualTime(async ({ flow, note }) => {
      const order = flow((run) => run.do('charge', note('charge')).then(() => Promise.reject(new Error('a bug'))))
      await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
      expect(await order.retry('r')).toBe('retrying')
    }))
})

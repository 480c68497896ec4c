/** Starts with `ifExists: 'keepOpen'`. */
import type { Run, RunLimits, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { type Case, range, until, untilStep } from '../../support/workflow/world.ts'

const KEEP_OPEN = { id: 'r', ifExists: 'keepOpen' } as const

const waitForGo = async (run: Run, input: string) => {
  await run.waitFor('go')
  return input
}

/** Makes four concurrent starts with different inputs, and resolves to the inputs of the confirmed starts. */
async function race(order: Workflow<string, string>, round: string): Promise<string[]> {
  const inputs = range(4).map((n) => `${round} ${n}`)
  const answers = await Promise.all(inputs.map((input) => order.start(input, KEEP_OPEN)))
  return inputs.filter((_, at) => answers[at]?.status === 'enqueued')
}

function casesWith(suffix: string, options: RunLimits) {
  const cases: Record<string, Case> = {
    async "'keepOpen' leaves an open run alone, and replaces a done or a failed run"({ flow, forgetRuns }) {
      const order = flow<string, string>(async (run, input) => {
        if (input === 'bad') throw new Error('broken')
        return waitForGo(run, input)
      }, options)
      expect((await order.start('first', KEEP_OPEN)).status).toBe('enqueued')
      expect((await order.start('first', KEEP_OPEN)).status).toBe('duplicate')
      await untilStep(order, 'go')
      expect((await order.start('second', KEEP_OPEN)).status).toBe('conflict')
      await order.send('r', 'go')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'first' })

      expect((await order.start('bad', KEEP_OPEN)).status).toBe('enqueued')
      expect((await order.outcome('r')).state).toBe('failed')

      expect((await order.start('third', KEEP_OPEN)).status).toBe('enqueued')
      await order.send('r', 'go')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'third' })
      await forgetRuns(order)
    },

    async "of four concurrent starts with 'keepOpen', only the confirmed start runs"({ flow, note, log, forgetRuns }) {
      const order = flow<string, string>(
        async (run, input) => waitForGo(run, await run.do('begin', note(input))),
        options,
      )
      const confirmed: string[] = []
      for (const round of ['free id', 'after a done run', 'after another']) {
        confirmed.push(...(await race(order, round)))
        await order.send('r', 'go')
        await order.outcome('r')
      }
      expect(confirmed).toHaveLength(3)
      expect(log).toEqual(confirmed)
      await forgetRuns(order)
    },

    async "a cancel frees the id for one start with 'keepOpen', before a worker has seen the cancel"(world) {
      const { flow, deploy, forgetRuns } = world
      const order = flow<string, string>(undefined, options)
      await order.start('first', KEEP_OPEN)
      await untilStep(order, 'go').finally(deploy(order, waitForGo))
      await order.cancel('r')
      const confirmed = await race(order, 'next')
      expect(confirmed).toHaveLength(1)
      deploy(order, waitForGo)
      await until(async () => (await order.status('r'))?.input !== 'first')
      await order.send('r', 'go')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: confirmed[0] })
      await forgetRuns(order)
    },

    async "a start with 'keepOpen' waits for the undo of a cancelled run, and no later start replaces it"(world) {
      const { flow, task, quiet, forgetRuns } = world
      const refund = task<null, null>()
      const order = flow<string, string>((run, input) => {
        run.undo('refund', refund, null)
        return waitForGo(run, input)
      }, options)
      await order.start('first', KEEP_OPEN)
      await untilStep(order, 'go')
      await order.cancel('r')
      await untilStep(order, 'refund')
      expect((await order.start('second', KEEP_OPEN)).status).toBe('enqueued')
      await until(async () => (await Array.fromAsync(order.list()))[0]?.hasNextStart)
      expect(await race(order, 'late')).toEqual([])
      await order.send('r', 'go')
      void refund.work(() => null, quiet)
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'second' })
      await forgetRuns(order)
    },
  }
  return Object.fromEntries(Object.entries(cases).map(([title, test]) => [title + suffix, test]))
}

export const keepOpen = { ...casesWith('', {}), ...casesWith(', also under a limit', { perKey: { concurrency: 1 } }) }

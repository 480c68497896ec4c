import { deserialize, serialize } from 'node:v8'
import type { Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { type Case, until, wait } from '../../support/workflow/world.ts'

const CARD = { name: 'CardError', code: 'card_declined', message: 'no funds' }
const decline = () => Promise.reject(Object.assign(new Error(), CARD))
const codec = { name: 'v8', encode: serialize, decode: deserialize }

export const errors: Record<string, Case> = {
  async 'a StepError has the name, code and message of its cause, also through a child run'({ play, task, flow }) {
    const pay = task(decline)
    const child = flow((run) => run.step('pay', pay, null))
    const { result } = await play((run) => {
      const steps = [run.do('a', decline, { maxDeliveries: 1 }), run.step('b', pay, null), run.step('c', child, null)]
      return Promise.all(
        steps.map((step) => step.catch(({ cause: { name, code, message } }) => ({ name, code, message }))),
      )
    })
    expect(result).toEqual([CARD, CARD, CARD])
  },

  async 'the error of a map has the end of each input, so the function can undo the others'({ play, task, note, log }) {
    const pay = task<number, string>(({ payload }) =>
      payload === 3 ? until(() => log.length === 2).then(decline) : note('paid')() + payload,
    )
    await play((run) =>
      run.map('pay', pay, [1, 2, 3]).catch((error) => {
        for (const end of error.ends) if (end.state === 'done') run.undo('refund', note(`refund ${end.result}`))
        throw error
      }),
    )
    expect(log.slice(2)).toEqual(['refund paid2', 'refund paid1'])
  },

  async 'a result that cannot be stored has taken effect, undoes nothing, and can be retried'({ flow, note, log }) {
    const results = [{ at: new Date() }, 'mended']
    const order = flow((run) => {
      run.undo('release', note('undo'))
      return run.do('pay', () => results.shift())
    })
    await order.start(null, { id: 'r' })
    const end = { hasTakenEffect: true, reason: expect.stringMatching(/step "pay" of run "r".*result\.at(?!.*\.at)/) }
    expect([await order.outcome('r'), await order.status('r'), log]).toMatchObject([end, { steps: [{ end }] }, []])
    await order.retry('r')
    expect(await order.outcome('r')).toMatchObject({ result: 'mended' })
  },

  async 'a codec lets a Date and a BigInt through each kind of step'({ flow, task }) {
    const row = { at: new Date(5), cents: 7n }
    const [echo, child] = [task(({ payload }) => payload, { codec }), flow(async (_, input) => input, { codec })]
    const work = (run: Run, input: unknown) =>
      Promise.all([run.do('a', () => input), run.step('b', echo, input), run.step('c', child, input), run.receive('d')])
    const order = flow(work, { codec })
    await order.start(row, { id: 'r' })
    await order.post('r', 'd', row)
    expect(await order.outcome('r')).toEqual({ state: 'done', result: [row, row, row, row] })
    expect((await order.status('r'))?.input).toEqual(row)
  },

  async 'an error of the function reaches onFailure, and keeps its stack'({ flow, failures }) {
    const error = new TypeError('bad deploy')
    const order = flow(() => Promise.reject(error))
    await order.start(null, { id: 'r' })
    await until(() => failures.length)
    expect(failures).toMatchObject([{ id: 'r', error, next: 'none' }])
    expect((await order.status('r'))?.stack).toContain('errors.ts')
  },

  async 'a step that never begins stands in the status and in a warning'({ flow, note, log }) {
    const warnings: unknown[] = []
    const order = flow(async (run) => void run.do('mail', note('mail')), { onWarning: (each) => warnings.push(each) })
    await order.start(null, { id: 'r' })
    await until(() => JSON.stringify(warnings).includes('MILLRACE_STEP_SKIPPED'))
    expect(warnings).toContainEqual(expect.objectContaining({ message: expect.stringContaining('"mail"') }))
    expect([await order.status('r'), log]).toMatchObject([{ steps: [{ name: 'mail', isSkipped: true }] }, []])
  },

  async 'a closure that calls run fails at once, with the names of both steps'({ play, note, log, failures }) {
    for (const before of [async () => {}, () => wait(70)]) {
      const { reason } = await play((run) => run.do('outer', () => before().then(() => run.do('inner', note('inner')))))
      expect(reason).toContain('step "outer" of run "r" has called run for "inner"')
    }
    expect([log, failures.map(({ error }) => (error as Error).name)]).toEqual([[], ['RunError', 'RunError']])
  },
}

/** Functions that retry without an end, or do I/O. */
import type { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import type { Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { counted, inVirtualTime, on, range, until, wait } from '../support/workflow/world.ts'

/** Gives up in the end, so that a fault fails the test and does not freeze it. */
async function retry(attempt: (n: number) => unknown, tries: number[] = []): Promise<unknown> {
  for (let n = 0; n < 15_000; n += 1) {
    tries.push(n)
    try {
      return await attempt(n)
    } catch {}
  }
  return 'it has spun'
}

describe('a function that retries for ever', () => {
  it('stops after a cancel, and another branch still names its undo', () =>
    inVirtualTime(async ({ play, task, noting, log }) => {
      const [manual, note, tries] = [task<null, string>(), noting(), [] as number[]]
      const end = await play(
        (run) =>
          Promise.all([
            retry((n) => run.waitFor(`a-${n}`), tries),
            run.step('charge', manual, null).then((payment) => run.undo('refund', note, payment)),
          ]),
        async (flow) => {
          const delivery = await manual.receive()
          await flow.cancel('r')
          await until(() => tries.includes(1))
          await delivery?.ack('paid')
        },
      )
      expect([end.state, Math.max(...tries), log]).toEqual(['cancelled', 1_001, ['paid']])
    }))

  const loops: [string, (run: Run, to: Queue<null>, n: number) => unknown, string][] = [
    ['a bad argument', (run, _, n) => run.sleep(`a-${n}`, Number.NaN), '.ms must be'],
    ['too many steps', (run, to, n) => run.map(`a-${n}`, to, []).then(() => Promise.reject()), 'maxSteps is 10000'],
    [
      'a bad undo',
      (run, to, n) => {
        run.undo('', to, null)
        return run.step(`a-${n}`, to, null)
      },
      'step name must be',
    ],
  ]

  it.each(loops)('fails its run after %s', (_, attempt, cause) =>
    inVirtualTime(async ({ play, task }) => {
      const to = task<null, null>()
      const { reason } = await play((run) => retry((n) => attempt(run, to, n)))
      expect(reason).toContain('more than 1000 refused calls')
      expect([reason, await to.size()]).toEqual([expect.stringContaining(cause), 0])
    }),
  )

  it('spreads steps that fail as they begin over several activations', () => {
    const { backend, calls } = counted(memoryBackend())
    return on(backend, async ({ play, task }) => {
      const to = task<number, null>()
      const { result } = await play((run) => retry((n) => (n < 50 ? run.step(`a-${n}`, to, Number.NaN) : n)))
      expect(result).toBe(50)
      expect(calls.filter((verb) => verb === 'settle').length).toBeGreaterThan(5)
    })
  })

  it('is told apart from one that begins far too many steps at once', () =>
    inVirtualTime(async ({ play }) => {
      const { reason } = await play((run) => Promise.all(range(11_100).map((n) => run.sleep(`s${n}`, 1))))
      expect(reason).toMatch(/^LimitError/)
    }))
})

it.each(['step', 'undo'] as const)('reports a call of run.%s that follows I/O beside an open step', (verb) =>
  inVirtualTime(async ({ flow, task, failures }) => {
    const to = task<null, null>()
    const order = flow((run) => Promise.all([run.waitFor('go'), wait(5).then(() => run[verb]('late', to, null))]))
    await order.start(null, { id: 'r' })
    await wait(100)
    expect(failures).toMatchObject([{ id: 'r', error: { message: expect.stringMatching(/run "r".*"late".*I\/O/) } }])
    expect(await to.size()).toBe(0)
  }),
)

it('sends null to a task without an input', () =>
  inVirtualTime(async ({ play, task }) => {
    const bare = task<void, string>(({ payload }) => String(payload))
    const { result } = await play((run) =>
      Promise.all([run.step('a', bare, undefined), run.map('b', bare, [undefined])]),
    )
    expect(result).toEqual(['null', ['null']])
  }))

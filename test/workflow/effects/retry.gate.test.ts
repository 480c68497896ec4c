/** A retry repeats no step that has succeeded, and gives no result to another call. */
import { NonRetryableError } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { collecting, REFUSED, retried } from './retrying.ts'

describe('a retry', () => {
  it.each([
    [[['b']], 'acdb'],
    [[['a', 'c']], 'bdac'],
    [[['a', 'c'], ['a', 'c'], ['c']], 'bdac'],
  ])('after the collected errors %j charges each customer once', async (outages, order) => {
    const played = await retried(
      outages,
      (effect) => (run) => collecting('abcd', (c) => run.do(`charge ${c}`, effect(c))),
    )
    expect(played).toEqual({ end: { state: 'done', result: [...'abcd'] }, done: [...order] })
  })

  it('keeps the results of later messages, maps and child runs', async () => {
    const played = await retried([['a', 'y']], (effect, { task, flow }) => {
      const send = task<string, string>((delivery) => effect(delivery.payload)(delivery))
      const child = flow((run) => run.do('c', effect('c')))
      return (run) =>
        collecting('abcde', (name) => {
          if (name === 'c') return run.step(name, child, null)
          if (name === 'd') return run.map(name, send, [...'vw'])
          return name === 'e' ? run.map(name, send, [...'xy']) : run.step(name, send, name)
        })
    })
    expect(played).toEqual({ end: { state: 'done', result: [...'abc', [...'vw'], [...'xy']] }, done: [...'bcvwxay'] })
  })

  it('gives two branches that share a name their own results', async () => {
    const played = await retried([['a']], (effect) => async (run) => {
      const errors: unknown[] = []
      const results = await Promise.all([
        run
          .do('a', effect('a'))
          .catch((error) => errors.push(error))
          .then(() => run.do('record', effect('record a'))),
        run.do('b', effect('b', 100)).then(() => run.do('record', effect('record b'))),
      ])
      if (errors.length > 0) throw errors[0]
      return results
    })
    expect(played).toEqual({
      end: { state: 'done', result: ['record a', 'record b'] },
      done: ['record a', 'b', 'record b', 'a'],
    })
  })

  it('tells the step of a catch from a step of the same name, and runs a finally once', async () => {
    const played = await retried([['ship']], (effect) => async (run) => {
      const mark = (status: string) => run.do('mark', effect(status))
      try {
        await run.do('ship', effect('ship'))
        return await mark('shipped')
      } catch (error) {
        await mark('failed')
        throw error
      } finally {
        await run.do('unlock', effect('unlock'))
      }
    })
    expect(played).toEqual({ end: { state: 'done', result: 'shipped' }, done: ['failed', 'unlock', 'ship', 'shipped'] })
  })

  it('leaves repeated names alone in branches that the failure has not touched', async () => {
    const { end, done } = await retried([['a']], (effect) => async (run) => {
      const branches = [...'abc'].map((c, n) =>
        run.do('get', effect(c, 100 * n)).then(() => run.do('put', effect(c + c))),
      )
      await Promise.allSettled(branches)
      return Promise.all(branches)
    })
    expect([end, done.length]).toEqual([{ state: 'done', result: ['aa', 'bb', 'cc'] }, 6])
  })

  it('keeps a step from before the first await, which an earlier retry has begun again', async () => {
    const played = await retried([['a', 'b'], ['a']], (effect) => async (run) => {
      const first = run.do('first', (step) =>
        step.attempt === 1 ? Promise.reject(new Error('once')) : effect('first')(step),
      )
      const error = await run.do('a', effect('a')).then(
        () => {},
        (thrown) => thrown,
      )
      await Promise.all([first, run.do('b', effect('b'))])
      if (error) throw error
    })
    expect(played).toEqual({ end: { state: 'done' }, done: ['b', 'first', 'a'] })
  })

  it('does not sleep a second time', async () => {
    const { end } = await retried(
      [['a']],
      (effect) => (run) =>
        collecting('ab', (c) => (c === 'a' ? run.do(c, effect(c)) : run.sleep(c, 3_600_000).then(() => c))),
    )
    expect(end).toEqual({ state: 'done', result: ['a', 'b'] })
  })

  it('is refused where a loop repeats a name behind the failure', async () => {
    const played = await retried([['b']], (effect) => (run) => collecting('abcd', (c) => run.do('charge', effect(c))))
    expect(played).toEqual({ end: REFUSED, done: [...'acdb'] })
  })

  it('is refused where only a later round of a loop has used the name', async () => {
    const seen = new Set<string>()
    const played = await retried(
      [['a']],
      (effect) => (run) =>
        collecting('ab', async (c) => {
          await run.do(`charge ${c}`, effect(c))
          seen.add(`${c} got ${await run.do('mail', effect(`mail ${c}`))}`)
        }),
    )
    expect([played, ...seen]).toEqual([{ end: REFUSED, done: ['b', 'mail b', 'a'] }, 'b got mail b'])
  })

  it('gives the step of a catch to no later round of its loop', async () => {
    const seen = new Set<string>()
    const { end } = await retried([['a'], ['b']], (effect) => async (run) => {
      for (const c of 'ab')
        await run.do(`charge ${c}`, effect(c)).catch(async (error) => {
          seen.add(`${c} got ${await run.do('alarm', effect(`alarm ${c}`))}`)
          throw error
        })
    })
    expect([end, ...seen]).toEqual([{ state: 'done' }, 'a got alarm a'])
  })

  it('gives the step of a finally to no other branch of the same code', async () => {
    const seen = new Set<string>()
    const { end } = await retried([['a']], (effect) => async (run) => {
      async function serve(c: string, n: number) {
        try {
          await run.do(`charge ${c}`, effect(c, 100 * n))
        } finally {
          seen.add(`${c} got ${await run.do('unlock', effect(`unlock ${c}`))}`)
        }
      }
      await Promise.all([...'ab'].map(serve))
    })
    expect([end, ...seen]).toEqual([REFUSED, 'a got unlock a'])
  })

  it('runs a finally around a loop once, also if a later round fails next', async () => {
    const played = await retried([['a'], ['b']], (effect) => async (run) => {
      try {
        for (const c of 'abc') await run.do(`charge ${c}`, effect(c))
      } finally {
        await run.do('unlock', effect('unlock'))
      }
    })
    expect(played).toEqual({ end: { state: 'done' }, done: ['unlock', ...'abc'] })
  })

  it('goes on behind a failure whose step has only got another number', async () => {
    const played = await retried([['a']], (effect) => async (run) => {
      const first = run.do('a', effect('a')).then(() => run.do('mail', effect('mail')))
      await first.catch(() => {})
      await run.do('mail', () => Promise.reject(new NonRetryableError('bounced'))).catch(() => {})
      await run.do('log', effect('log'))
      await first
    })
    expect(played).toEqual({ end: { state: 'done' }, done: ['log', 'a', 'mail'] })
  })

  it('repeats each failed step of an AggregateError', async () => {
    const played = await retried([['a', 'b']], (effect) => async (run) => {
      const ends = await Promise.allSettled([...'ab'].map((c) => run.do(c, effect(c))))
      await run.do('report', effect('report'))
      const errors = ends.flatMap((end) => (end.status === 'rejected' ? end.reason : []))
      if (errors.length > 0) throw new AggregateError(errors)
    })
    expect(played).toEqual({ end: { state: 'done' }, done: ['report', 'a', 'b'] })
  })

  it('lets a child run go on that the failure of its parent has stopped', async () => {
    const played = await retried([['beside']], (effect, { flow }) => {
      const child = flow((run) => run.do('charge', effect('charge')).finally(() => run.sleep('pause', 5_000)))
      return (run) => Promise.all([run.step('child', child, null), run.do('beside', effect('beside', 100))])
    })
    expect(played).toEqual({ end: { state: 'done', result: ['charge', 'beside'] }, done: ['charge', 'beside'] })
  })

  it('does not start a child run over while its undo has failed', async () => {
    const { done } = await retried([['ship', 'refund']], (effect, { flow }) => {
      const child = flow(async (run) => {
        await run.do('charge', effect('charge'))
        run.undo('refund', effect('refund'))
        await run.do('ship', effect('ship'))
      })
      return (run) => run.step('child', child, null)
    })
    expect(done).toEqual(['charge', 'refund'])
  })
})

/** Programs that listen to nothing. Each problem causes one warning, and each wait ends. */
import { describe, expect, it } from 'vitest'
import { allBundled } from '../support/bundled.js'
import { Child } from '../support/child.js'
import type { Warned } from './children/warned.js'

const [warned, leftWaiting] = (await allBundled([
  new URL('children/warned.ts', import.meta.url),
  new URL('children/left-waiting.ts', import.meta.url),
])) as [string, string]

function warnedOf(what: string): Promise<Warned> {
  return new Child<Warned>(warned, [what]).hear()
}

describe('a program that listens to nothing', () => {
  it.each([
    ['a failure', 'MILLRACE_FAILED'],
    ['a failure with events', 'MILLRACE_FAILED'],
    ['bytes that cannot be decoded', 'MILLRACE_DEAD_LETTER'],
  ])('gets one warning about %s, with the cause', async (what, code) => {
    const { warnings } = await warnedOf(what)
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code }])
    for (const part of ['orders', 'order-1', 'out of paper']) expect(warnings[0]?.message).toContain(part)
  })

  it('gets no warning about a failure that onFailure takes', async () => {
    expect((await warnedOf('a failure with a report')).warnings).toEqual([])
  })

  it.each(['redis', 'etcd'])('gets one warning about a wrong port of %s, with the cause', async (backend) => {
    const { warnings } = await warnedOf(`${backend} on a wrong port`)
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code: 'MILLRACE_UNREACHABLE' }])
    expect(warnings[0]?.message).toContain('ECONNREFUSED')
  })

  it('gets one warning when it changes a stored setting, with the old and the new value', async () => {
    const { warnings } = await warnedOf('another setting')
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code: 'MILLRACE_SETTING_CHANGED' }])
    expect(warnings[0]?.message).toMatch(/orders.*maxDeliveries.*4.*6/s)
  })

  it.each([
    'withLatestFrom() before our mergeMap',
    'map() to payloads before our mergeMap',
    'mergeMap of RxJS',
    'no handler at all',
  ])('has all messages acked, or learns within a second what to do: %s', async (what) => {
    const { ended } = await warnedOf(what)
    expect(ended?.afterMs).toBeLessThan(2_000)
    if (ended?.as !== 'acked') expect(ended?.message).toMatch(/\back|settle|mergeMap|credit/)
  })

  it.each(['for await', 'receive()', 'take()', 'outcome()', 'run()'])(
    'goes on after %s whose only end is a timeout',
    async (way) => {
      const child = new Child<string>(leftWaiting, [way], [process.execPath, '--expose-gc'])
      expect(await child.hear()).toBe('after the wait')
      await child.end()
    },
  )
})

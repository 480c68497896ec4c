/** Programs that listen to nothing. Each problem causes one warning. */
import { afterAll, describe, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import type { Warned } from './children/warned.ts'

const warned = await bundled(new URL('children/warned.ts', import.meta.url))
/** No server listens on this port. */
const { port, release } = await reservePort()
afterAll(release)

function warningsOf(what: string): Promise<Warned[]> {
  return new Child<Warned[]>(warned, [what, String(port)]).hear()
}

describe('a program that listens to nothing', () => {
  it.each([
    ['a failure', 'MILLRACE_FAILED'],
    ['a failure with events', 'MILLRACE_FAILED'],
    ['bytes that cannot be decoded', 'MILLRACE_DEAD_LETTER'],
  ])('gets one warning about %s, with the cause', async (what, code) => {
    const warnings = await warningsOf(what)
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code }])
    for (const part of ['orders', 'order-1', 'out of paper']) expect(warnings[0]?.message).toContain(part)
  })

  it('gets no warning about a failure that onFailure takes', async () => {
    expect(await warningsOf('a failure with a report')).toEqual([])
  })

  it.each(['redis', 'etcd'])('gets one warning about a wrong port of %s, with the cause', async (backend) => {
    const warnings = await warningsOf(`${backend} on a wrong port`)
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code: 'MILLRACE_UNREACHABLE' }])
    expect(warnings[0]?.message).toContain('ECONNREFUSED')
  })

  it('gets one warning when it changes a stored setting, with the old and the new value', async () => {
    const warnings = await warningsOf('another setting')
    expect(warnings).toMatchObject([{ name: 'MillraceWarning', code: 'MILLRACE_SETTING_CHANGED' }])
    expect(warnings[0]?.message).toMatch(/orders.*maxDeliveries.*4.*6/s)
  })
})

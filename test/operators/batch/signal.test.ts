import { getEventListeners, setMaxListeners } from 'node:events'
import { batchSignal } from 'millrace'
import { testDelivery } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'

describe('batchSignal', () => {
  it('has aborted already if all members have', () => {
    const members = ['first', 'last'].map((reason) => testDelivery(0, { signal: AbortSignal.abort(reason) }))
    expect(batchSignal(members).reason).toBe('last')
  })

  it('waits only for the members that have not aborted yet, and leaves no listener on them', () => {
    const stop = new AbortController()
    const members = [AbortSignal.abort(), stop.signal].map((signal) => testDelivery(0, { signal }))
    const signal = batchSignal(members)
    expect(signal.aborted).toBe(false)
    stop.abort('stop')
    expect([signal.reason, getEventListeners(members[1].signal, 'abort')]).toEqual(['stop', []])
  })

  it('causes no warning of a listener leak when a call is repeated', () => {
    const warn = vi.spyOn(process, 'emitWarning')
    const member = testDelivery(0)
    setMaxListeners(1, member.signal)
    batchSignal([member])
    batchSignal([member])
    expect(warn).not.toHaveBeenCalled()
  })
})

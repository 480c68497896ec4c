/** `mixed-jobs-waits.long.test.ts` bounds the waits in virtual time. Here the stores are real, and so is the refused connection. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { Queue } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { reservePort } from '../../support/servers/free-ports.ts'

const stores = await startStores({ withPostgres: true })
/** No server listens on this port. */
const mailServer = await reservePort()
afterAll(mailServer.release)

describe.each(['redis', 'postgres'] as const)('on %s', (kind) => {
  it.each([0, 1, 10])('a PDF passes 200 refused mails with %i keys', async (keys) => {
    const options = { maxDeliveries: 1, onWarning() {}, ...(keys > 0 && { perKey: {} }) }
    await using jobs = new Queue<string>('jobs', { backend: stores.empty(kind).backend(), ...options })
    await jobs.enqueueAll(
      upTo(201).map((n) => ({ payload: n < 200 ? 'mail' : 'pdf', ...(keys > 0 && { key: `tenant ${n % keys}` }) })),
    )
    const stop = new AbortController()
    const handle = ({ payload }) =>
      payload === 'pdf' ? stop.abort() : once(connect(mailServer.port, '127.0.0.1'), 'connect')
    const summary = await jobs.runWorker(handle, {
      concurrency: 8,
      signal: stop.signal,
      handleSignals: false,
      ...quiet,
    })
    expect(summary).toMatchObject({ acked: 1, deadLettered: 0 })
  })
})

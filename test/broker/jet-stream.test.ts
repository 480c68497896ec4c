/** The adapter on a connection in memory, for the faults that a real server has only now and then. */
import { BackendError, consume } from 'millrace'
import { brokerSource, jetStream } from 'millrace/broker'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'

const NOT_FOUND = { error: { code: 404, description: 'consumer not found' } }
const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))

/** A consumer with `count` messages. It answers each pull with one of them, and then with a status. */
function fakeNats(count: number) {
  let sent = 0
  let callback = (_error: null, _message: unknown) => {}
  const config = { ack_policy: 'explicit', ack_wait: 30e9 }
  const server = {
    info: vi.fn((): object => ({ config, num_pending: count - sent, num_ack_pending: 0 })),
    ack: vi.fn(async () => ({})),
    sendMessage() {
      if (sent === count) return false
      sent += 1
      callback(null, { subject: 'a', reply: `$JS.ACK.a.b.1.${sent}.${sent}.0.${count - sent}`, data: Buffer.from('1') })
      return true
    },
    sendStatus: vi.fn((subject: string, code = 408) => callback(null, { subject, headers: { code } })),
    pull: vi.fn(async (inbox: string) => {
      await pass(1)
      if (!server.sendMessage()) await pass(1_000)
      server.sendStatus(inbox)
    }),
  }
  const client = {
    publish: (_subject: string, _data: string, options) => options && void server.pull(options.reply),
    request: async (subject: string) =>
      subject.includes('INFO') ? { data: Buffer.from(JSON.stringify(server.info())) } : server.ack(),
    subscribe(_subject: string, options) {
      callback = options.callback
      return { unsubscribe() {} }
    },
    flush: vi.fn(() => pass(1)),
    isClosed: () => false,
  }
  const onWarning = vi.fn()
  const broker = jetStream(client, { stream: 'a', consumer: 'b' })
  const work = (handle = () => {}) =>
    consume(brokerSource('a', broker, { until: 'empty', onWarning }), handle, { concurrency: 4 })
  return { server, client, work, onWarning }
}

describe('a source on JetStream', () => {
  inFakeTime('goes on without a warning when a pull brings a message and no status', async () => {
    const { server, work, onWarning } = fakeNats(3)
    server.sendStatus.mockImplementationOnce(() => {})
    expect(await work()).toMatchObject({ acked: 3 })
    expect(onWarning).not.toHaveBeenCalled()
  })

  inFakeTime('does not take a pull that is lost for an empty queue', async () => {
    const { server, work } = fakeNats(1)
    server.pull.mockImplementationOnce(async () => {})
    expect(await work()).toMatchObject({ acked: 1 })
  })

  inFakeTime('pulls again if a pull is lost, and the ping behind it too', async () => {
    const { server, client, work } = fakeNats(1)
    server.pull.mockImplementationOnce(async () => {})
    client.flush.mockReturnValueOnce(new Promise(() => {}))
    expect(await Promise.race([work(), pass(100_000)])).toMatchObject({ acked: 1 })
  })

  inFakeTime('handles a message that comes after it has given up on the pull', async () => {
    const { server, work } = fakeNats(1)
    server.pull.mockImplementationOnce(() => pass(6_000).then(() => void server.sendMessage()))
    server.pull.mockImplementationOnce(async () => {})
    expect(await work()).toMatchObject({ acked: 1 })
  })

  inFakeTime('repeats an ack whose answer is lost', async () => {
    const { server, work } = fakeNats(1)
    server.ack.mockReturnValueOnce(new Promise(() => {}))
    expect(await work()).toMatchObject({ acked: 1 })
    expect(server.ack).toHaveBeenCalledTimes(2)
  })

  it.each([
    ['outlasts', 5_000, { acked: 1 }],
    ['ends with', 60_000, expect.any(BackendError)],
  ])('%s a consumer that is missing for %i ms', (_, missingMs, end) =>
    onFakeClock(async () => {
      const { server, work } = fakeNats(1)
      server.pull.mockImplementationOnce(async (inbox) => {
        server.info.mockReturnValue(NOT_FOUND)
        server.sendStatus(inbox, 409)
        await pass(missingMs)
        server.info.mockReset()
      })
      expect({ end: await work().catch((error) => error) }).toMatchObject({ end })
    }),
  )
})

/** The report of a killed worker stays in the store for a while. The findings must not ask to stop that worker. */
import { BackendUnavailableError, Queue } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { intercepted } from '../support/intercepted.ts'
import { upTo, wait } from '../support/pipelines.ts'

/** The worker `old` fails a backlog, and is idle afterwards. After `kill` the store keeps its last report. */
function badDeploy(play) {
  return marbles(
    async () => {
      let isKilled = false
      const stop = new AbortController()
      const [kill, isOld] = [new AbortController(), ({ bytes }) => Buffer.from(bytes).includes('"name":"old"')]
      const backend = intercepted({
        enqueue: (send, [first]) =>
          isKilled && isOld(first) ? Promise.reject(new BackendUnavailableError('')) : send(),
        cancel: (send) => (isKilled ? Promise.reject(new BackendUnavailableError('')) : send()),
      })
      const open = (consumer: string) => new Queue('jobs', { backend, consumer, onWarning() {} })
      const start = (consumer: string, handler, signal = stop.signal) =>
        void open(consumer).runWorker(handler, { handleSignals: false, signal, retry: () => 3_600_000 })
      const queue = open('operator')
      const send = (count: number) => queue.enqueueAll(upTo(count).map((payload) => ({ payload })))
      await send(40)
      start(
        'old',
        () => wait(10).then(() => Promise.reject(new TypeError('no address'))),
        AbortSignal.any([stop.signal, kill.signal]),
      )
      await play({
        send,
        startFixed: () => start('new', () => wait(100)),
        kill() {
          isKilled = true
          kill.abort()
        },
        remedies: async () => (await queue.diagnose()).map(({ remedy }) => remedy.action?.verb ?? remedy.text),
        sentences: async () => (await queue.diagnose()).map(({ sentence }) => sentence).join('\n'),
      }).finally(() => stop.abort())
    },
    { maxFrames: 600_000, startAt: Date.UTC(2030, 0) },
  )
}

it('names no worker that was killed before its successor began', () =>
  badDeploy(async ({ send, kill, startFixed, sentences, remedies }) => {
    await wait(6_000)
    kill()
    await send(20)
    startFixed()
    await wait(6_000)
    expect(await sentences()).not.toContain('All calls of worker')
    expect(await remedies()).toEqual(['run-retries'])
  }))

it('offers to run the retries beside a broken worker, and forgets that worker within 15 s of its kill', () =>
  badDeploy(async ({ send, kill, startFixed, sentences, remedies }) => {
    startFixed()
    await wait(6_000)
    await send(200)
    await wait(5_000)
    expect(await sentences()).toContain('All calls of worker "old"')
    expect(await remedies()).toContain('run-retries')
    await wait(10_000)
    expect(await sentences()).toContain('All calls of worker "old"')
    kill()
    await wait(15_000)
    expect(await sentences()).not.toContain('All calls of worker')
  }))

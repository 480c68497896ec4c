import type { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { waitOutOutage } from '../../support/diagnosis/failing-keys.ts'
import { LOCAL_STORES, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'

const HOUR_MS = 3_600_000

/** The retry `r0` is due first, and a reminder before it. */
async function fail(queue: Queue, reasons: readonly string[]): Promise<void> {
  await queue.enqueueAll(reasons.map((_, at) => ({ id: `r${at}`, payload: 'a secret' })))
  for (const [at, reason] of reasons.entries())
    await (await queue.receive()).requeue({ delayMs: 2 * HOUR_MS + at * 60_000, reason })
  await queue.enqueue(0, { delayMs: HOUR_MS })
}

describe.each(LOCAL_STORES)('on %s', (kind) => {
  async function setUp(reasons: readonly string[], options = {}) {
    const backend = storeOf(kind)
    const queue = queueOn(backend, {}, 'q')
    await fail(queue, reasons)
    return { queue, ...operatorOf(backend, options) }
  }

  it('the overview counts the retries among the delayed messages', async () => {
    const { ask } = await setUp(['declined', 'declined'])
    expect((await ask('/queues')).queues).toMatchObject([{ stats: { delayed: 3 }, retryCount: { count: 2 } }])
  })

  it('groups the retries by error, and runs or gives up the listed ones', async () => {
    const { queue, ask } = await setUp(['no order 1', 'declined', 'no order 2', 'no order 3'])
    const { groups, ...totals } = await ask('/queues/q/retry-groups')
    expect([groups, totals]).toMatchObject([
      [{ error: 'no order #', count: 3, example: { id: 'r3', attempt: 2 } }, { error: 'declined' }],
      { count: 4, isCut: false },
    ])
    const list = (query: object) => ask(`/queues/q/retries?${new URLSearchParams({ ...query })}`)
    const { retries, others } = await list({ error: 'no order #', endedRetriesTotal: totals.endedRetriesTotal })
    expect([retries.map(({ id }) => id), others]).toEqual([['r0', 'r2', 'r3'], 1])
    expect(await ask('/queues/q/run-retries', { retries: retries.slice(0, 2) })).toEqual({ count: 2 })
    expect(await list({ endedRetriesTotal: totals.endedRetriesTotal })).toEqual({ retries: [], isOutdated: true })
    const declined = await list({ error: 'declined' })
    expect(await ask('/queues/q/give-up-retries', { retries: declined.retries })).toEqual({ count: 1 })
    await expectStats(queue, { ready: 2, delayed: 2, dead: 1 })
    expect(await ask('/queues/q/retry-groups')).toMatchObject({ count: 1 })
  })

  it('groups, counts and gives up the retries that are due in a pause, and spares those that it has run', async () => {
    const backend = storeOf(kind)
    const [queue, { ask }] = [queueOn(backend, {}, 'q'), operatorOf(backend)]
    await queue.enqueueAll(times(30, () => ({ payload: 'a mail' })))
    const mails = await Promise.all(times(30, () => queue.receive()))
    await queue.pause()
    for (const [at, mail] of mails.entries())
      await mail.requeue({ delayMs: at < 5 ? HOUR_MS : 0, reason: at % 10 ? 'declined' : 'cured' })
    expect(await ask('/queues/q/retry-groups')).toMatchObject({ count: 30, groups: [{ count: 27 }, { count: 3 }] })
    const cured = await ask('/queues/q/retries?error=cured')
    expect(await ask('/queues/q/run-retries', { retries: cured.retries })).toEqual({ count: 3 })
    const { retries } = await ask('/queues/q/retries')
    expect(await ask('/queues/q/give-up-retries', { retries, endedRetriesTotal: 3 })).toEqual({ count: 27 })
    await expectStats(queue, { ready: 3, delayed: 0, dead: 27 })
  })

  it('lists more than a thousand in steps', async () => {
    const { ask } = await setUp(times(1_050, () => 'no'))
    const first = await ask('/queues/q/retries')
    const last = await ask(`/queues/q/retries?after=${first.after}`)
    expect([first.retries.length, last.retries.length, last.after]).toEqual([1_000, 50, undefined])
    expect(await ask('/queues/q/run-retries', { retries: first.retries })).toEqual({ count: 1_000 })
  })

  it('shows a retry that has met an outage since under the error of that outage', async () => {
    const { queue, ask } = await setUp(['bad deploy'])
    await queue.retry('r0')
    await waitOutOutage(queue, 'no route')
    const { groups } = await ask('/queues/q/retry-groups')
    expect(groups).toMatchObject([{ error: 'no route', example: { errors: ['no route'] } }])
    expect((await ask('/queues/q/retries?error=no%20route')).retries).toHaveLength(1)
    expect((await ask('/queues/q/message?id=r0')).message.errors).toEqual(['bad deploy'])
  })

  it('hides payloads, and the errors that may quote one', async () => {
    const { ask } = await setUp(['SyntaxError: a secret'], { hidePayloads: true })
    const answer = await ask('/queues/q/retry-groups')
    expect(JSON.stringify(answer)).not.toContain('secret')
    const list = (error: string) => ask(`/queues/q/retries?${new URLSearchParams({ error })}`)
    expect((await list('SyntaxError: a secret')).retries).toEqual([])
    expect((await list(answer.groups[0].error)).retries).toHaveLength(1)
  })

  it.each([[{}], [{ retries: 'r0' }], [{ retries: [null] }], [{ retries: [{ id: 'r0' }] }]])(
    'refuses %j, and changes nothing',
    async (body) => {
      const { queue, call } = await setUp(['no'])
      expect((await call('/queues/q/give-up-retries', body)).status).toBe(400)
      await expectStats(queue, { delayed: 2, dead: 0 })
    },
  )
})

/** The subcommand retries. */
import { describe, expect, it } from 'vitest'
import { messagesOf, millrace, openStore, paste } from '../support/cli/in-process.ts'

const HOUR_MS = 3_600_000
const ERRORS = { a: 'HTTP 401 for order-1', b: 'HTTP 401 for order-2', c: 'declined', d: 'declined twice\u001b[2J' }

async function failed() {
  const { url, queue } = await openStore()
  await queue.enqueueAll(Object.keys(ERRORS).map((id) => ({ id, key: id, payload: 1 })))
  for (const reason of Object.values(ERRORS)) await (await queue.receive()).requeue({ delayMs: 2 * HOUR_MS, reason })
  await queue.enqueue(1, { id: 'reminder', delayMs: HOUR_MS })
  const ready = async () => (await messagesOf(queue)).filter(({ state }) => state === 'ready').map(({ id }) => id)
  return { url, queue, ready, retries: (...words) => millrace('retries', url, 'q', ...words) }
}

describe('retries', () => {
  it('counts the retries by error, as text, and offers the line that runs them', async () => {
    const { retries, ready } = await failed()
    const { out, code } = await retries()
    expect([code, out]).toEqual([0, expect.stringMatching(/^Retries: 4\n\n.*\n +2 +in .* HTTP 401 for order-#\n/)])
    expect(out).not.toContain('\u001b')
    expect((await paste(out, '--yes')).out).toContain('4 made ready.')
    expect(await ready()).toEqual(['a', 'b', 'c', 'd'])
    expect((await retries()).out).toBe('No message waits for a retry.\n')
  })

  it('shows and gives up the retries that are due while no worker runs, but none that it has run', async () => {
    const { retries, queue, ready } = await failed()
    await retries('--run', '--yes')
    const again = await Promise.all(Object.keys(ERRORS).map(() => queue.receive()))
    for (const delivery of again) await delivery.requeue({ delayMs: 0, reason: ERRORS[delivery.id] })
    expect((await retries()).out).toMatch(/^Retries: 4\n/)
    await retries('--error', 'declined', '--run', '--yes')
    expect((await retries('--give-up', '--yes')).out).toContain('3 given up')
    expect(await ready()).toEqual(['c'])
  })

  it.each([
    [
      ['--error', 'HTTP 401 for order-#'],
      ['a', 'b'],
    ],
    [['--error', 'declined'], ['c']],
    [
      ['--contains', 'DECL'],
      ['c', 'd'],
    ],
    [['--key', 'b'], ['b']],
  ])('--run %j asks, and then runs %j', async (flags, expected) => {
    const { retries, ready } = await failed()
    expect((await retries('--run', ...flags)).err).toContain(`Add --yes to run ${expected.length} of the retries`)
    expect(await ready()).toEqual([])
    await retries('--run', '--yes', ...flags)
    expect(await ready()).toEqual(expected)
  })

  it('--give-up makes dead letters, and --json reports their number', async () => {
    const { retries, queue } = await failed()
    const { out } = await retries('--give-up', '--error', 'declined', '--yes', '--json')
    expect(JSON.parse(out)).toMatchObject({ count: 1, gaveUp: 1, groups: [{ error: 'declined', id: 'c' }] })
    expect(await queue.outcome('c')).toEqual({ state: 'dead', reason: 'declined' })
  })

  it('--give-up says first how many dead letters maxDead will delete', async () => {
    const { retries, queue } = await failed()
    await queue.configure({ retention: { maxDead: 1 } })
    expect((await retries('--give-up')).err).toContain('keeps only 1 dead letter, so the store deletes the oldest 3')
  })

  it('refuses --run together with --give-up', async () => {
    const { retries, ready } = await failed()
    expect([(await retries('--run', '--give-up', '--yes')).code === 0, await ready()]).toEqual([false, []])
  })

  it('is the line that status offers, which runs the commonest error', async () => {
    const { url, ready } = await failed()
    await paste((await millrace('status', url)).out, '--yes')
    expect(await ready()).toEqual(['a', 'b'])
  })
})

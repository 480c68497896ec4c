import { afterAll, describe, expect, it } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/settings/settings.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const OUTSIDE = { leavesProcess: true }

async function filled(...ids: string[]): Promise<Client> {
  const queue = new Client(backendOn(server.url))
  await queue.enqueue(...ids)
  return queue
}

/** The part of a token between the fence and the consumer. */
function secretIn({ token }: { readonly token: string }): string {
  return /:[0-9a-f]{14}[-!]([\w-]+)/.exec(token)?.[1] ?? ''
}

it.each([{}, OUTSIDE])('the repeat of a cancelled claim %o gets only what its first try was granted', async (terms) => {
  const [queue, signal] = [await filled('a', 'b'), AbortSignal.abort()]
  const arrived = { ...terms, token: queue.token() }
  const claims = await queue.claim(1, arrived)
  expect(await queue.claim(1, { ...arrived, signal })).toEqual(claims)
  const late = { ...terms, token: queue.token() }
  expect([await queue.claim(1, { ...late, signal }), await queue.claim(1, late)]).toEqual([[], []])
  expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 1 })
})

describe('the token of a claim', () => {
  it.each([1, 20])('has 96 random bits of its own if the claim leaves the process (%i at once)', async (max) => {
    const queue = await filled(...Array.from({ length: 2 * max }, (_, index) => `m${index}`))
    const claims = [...(await queue.claim(max, OUTSIDE)), ...(await queue.claim(max, OUTSIDE))]
    expect(new Set(claims.map(secretIn)).size).toBe(2 * max)
    for (const claim of claims) {
      expect(Buffer.from(secretIn(claim), 'base64url')).toHaveLength(12)
      expect(claim.token).not.toContain(queue.session)
    }
    expect(await new Client(backendOn(server.url), queue.name).ack(...claims)).toEqual(claims.map(() => 'acked'))
  })

  it('is the same in the answer to a repeated request', async () => {
    const queue = await filled('a', 'b', 'c')
    const request = { ...OUTSIDE, token: queue.token() }
    const claims = await queue.claim(2, request)
    expect(await queue.claim(2, request)).toEqual(claims)
  })

  it.each([{}, OUTSIDE])('shows in no explanation, listing or cursor: %j', async (request) => {
    const queue = await filled('a', 'b')
    const claims = await queue.claim(2, request)
    const first = await queue.driver.list('claimed', { limit: 1 })
    const second = await queue.driver.list('claimed', { limit: 1, after: first.next as string })
    expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(['a', 'b'])
    const shown = JSON.stringify([first, second, await queue.driver.explain('a')])
    for (const claim of claims) expect(shown).not.toContain(secretIn(claim))
  })

  it.each([
    ['another process', async (queue: Client) => new Client(backendOn(server.url), queue.name).one()],
    ['this process, for a client outside', (queue: Client) => queue.one(OUTSIDE)],
  ])('frees the true size of its message, whatever size it names, if %s has made it', async (_, claimIn) => {
    const queue = await filled('a', 'b')
    await queue.driver.configure({ limits: { ...DEFAULT_SETTINGS.limits, maxBytes: 6 } })
    const { id, token } = await claimIn(queue)
    expect(await queue.ack({ id, token: token.replace(/^\d*/, '1000000') })).toEqual(['acked'])
    expect(await queue.enqueue('c')).toEqual(['enqueued'])
    await expect(queue.enqueue('d')).rejects.toMatchObject({ limit: 'maxBytes' })
  })
})

/** On PostgreSQL, the last release shares a queue with enqueues that have found its lock busy. */
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { Stage } from '../../../support/sources/postgres/posts/stage.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { Process } from './process.ts'

ignoreStalls()

const server = await startPostgres()
afterAll(() => server.stop())

describe('the last release', () => {
  /** The release makes the schema, and today's first enqueue migrates it if it is old. */
  async function share() {
    const rig = new Rig(onTestFinished)
    const old = new Process(NEWEST, { url: `${server.url}?millraceSchema=${rig.schema}` })
    await old.ask('call', 'jobs', 'enqueue', 'old')
    const today = rig.client(server.url)
    await today.enqueue('first')
    return { old, today, stage: new Stage(server, rig) }
  }

  it('counts, cancels and receives posts, in their order', async () => {
    const { old, today, stage } = await share()
    const post = async () => (await stage.whileLocked(() => today.enqueue('posted'))).id
    await old.ask('call', 'jobs', 'purge', { state: 'ready' })
    const counted = await post()
    expect(await old.ask('call', 'jobs', 'stats')).toMatchObject({ ready: 1 })
    expect(await old.ask('call', 'jobs', 'cancel', await post())).toBe('cancelled')
    for (const id of [counted, await post(), await post()]) expect(await old.ask('hold', 'jobs')).toBe(id)
  })

  it("claims a large payload from today's functions", async () => {
    const { old, today } = await share()
    const large = 'é'.repeat(50_000)
    await today.purge({ state: 'ready' })
    await today.enqueue(large)
    await old.ask('call', 'jobs', 'enqueue', large)
    expect([await old.ask('call', 'jobs', 'take'), await today.take()]).toEqual([large, large])
  })

  it('takes over a post with a large payload', async () => {
    const { old, today, stage } = await share()
    const large = 'é'.repeat(10_000)
    await today.purge({ state: 'ready' })
    await stage.whileLocked(() => today.enqueue(large))
    expect(await old.ask('call', 'jobs', 'take')).toBe(large)
  })

  it('makes no dead letter of a post that runs while it sets a bound', async () => {
    const { old, today, stage } = await share()
    const endPost = await stage.beginPost(today)
    const configured = old.ask('call', 'jobs', 'configure', { limits: { maxLength: 1 } })
    await stage.waits(configured, 2)
    await Promise.all([endPost(), configured])
    expect(await old.ask('call', 'jobs', 'stats')).toMatchObject({ ready: 3, dead: 0 })
  })
})

/** A start inside a transaction cannot read the run that its id may have had. */
import { postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { afterAll, expect, it } from 'vitest'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { on, until } from '../support/workflow/world.ts'

const server = await startPostgres()
const client = new pg.Client(server.url)
await client.connect()
afterAll(() => client.end().then(() => server.stop()))

it.each(['keep', 'again'] as const)('an old cancel spares a later start in a transaction with %s', (ifExists) => {
  return on(postgresBackend(server.url), async ({ flow, deploy, forgetRuns }) => {
    const jobs = flow()
    await jobs.resume()
    async function start(input: string) {
      await client.query('BEGIN')
      await jobs.startWithin(client, input, { id: 'r', ifExists })
      await client.query('COMMIT')
      return until(() => jobs.status('r'))
    }
    const first = await start('first')
    deploy(jobs, (run, input) => (input === 'first' ? run.sleep('nap', 2) : run.waitFor('go')))
    await jobs.outcome('r')
    await forgetRuns(jobs)
    const second = await start('second')

    expect(await jobs.cancel('r', { expect: { instance: first.instance } })).toBe('finished')
    await until(async () => (await jobs.status('r')).steps.length)
    expect(await jobs.cancel('r', { expect: { instance: second.instance } })).toBe('cancelling')
    expect(await jobs.outcome('r')).toMatchObject({ state: 'cancelled' })
  })
})

it("a start with 'keepOpen' in a transaction spares an open run, follows an ended one, and is listed by its key", () =>
  on(postgresBackend(server.url), async ({ flow, statsOf, forgetRuns }) => {
    const jobs = flow<string, string>((run, input) => run.waitFor('go').then(() => input))
    await jobs.resume()
    async function start(input: string) {
      await client.query('BEGIN')
      await jobs.startWithin(client, input, { id: 'r', key: 'anna', ifExists: 'keepOpen' })
      await client.query('COMMIT')
    }
    async function finish(input: string) {
      await until(async () => (await jobs.status('r'))?.input === input)
      await jobs.send('r', 'go')
      return jobs.outcome('r')
    }
    await start('first')
    await until(async () => (await jobs.status('r'))?.steps.length)
    const { enqueuedTotal } = await statsOf(jobs)
    await start('dropped')
    await until(() => statsOf(jobs).then((now) => now.enqueuedTotal > enqueuedTotal && now.ready + now.claimed === 0))
    expect(await finish('first')).toEqual({ state: 'done', result: 'first' })
    await start('second')
    expect(await finish('second')).toEqual({ state: 'done', result: 'second' })
    expect(await Array.fromAsync(jobs.list({ key: 'anna' }))).toMatchObject([{ id: 'r' }])
    await forgetRuns(jobs)
  }))

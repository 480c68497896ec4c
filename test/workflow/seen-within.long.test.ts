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

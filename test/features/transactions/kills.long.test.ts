import { postgresSchema } from 'millrace/postgres'
import { Schedules } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { Rig } from '../../support/sources/postgres/operating/rig.ts'
import { change } from './reports.ts'
import { startRig } from './rig.ts'

const { server } = await startRig()
const program = await bundled(new URL('children/doomed.ts', import.meta.url))

async function open() {
  const rig = new Rig(onTestFinished)
  const [{ schema }, backend, client] = [rig, rig.backend(server.url), await rig.session(server.url)]
  await server.query(`${postgresSchema(schema)} CREATE TABLE ${schema}.reports (month text)`)
  const [jobs, schedules] = [rig.queue(backend, {}, 'jobs'), new Schedules('shop', { backend })]
  const stop = new AbortController()
  const working = schedules.work({ signal: stop.signal })
  onTestFinished(() => Promise.all([stop.abort(), working]).then(() => {}))

  /** Resolves to the months, and checks that the job and the schedule have those of the rows. */
  async function agreed(): Promise<string[]> {
    // The lock waits until the server has ended the transaction of a killed process.
    await client.query(`BEGIN; LOCK ${schema}.reports; COMMIT`)
    const months = (await client.query(`TABLE ${schema}.reports`)).rows.map(({ month }) => month)
    expect(await Array.fromAsync(jobs.peek(), ({ payload }) => payload)).toEqual(months)
    expect((await schedules.list()).map(({ options }) => options.cron?.split(' ')[3])).toEqual(months)
    return months
  }
  return { schema, client, agreed, run: (way: string, via = client) => change(via, schema, way, jobs, schedules) }
}

const WAYS = [
  ['2', ['2']],
  ['remove', []],
] as const

it.each(WAYS)(
  'a kill at any statement of the change %s leaves the row, the job and the schedule in agreement',
  async (way, changed) => {
    const { schema, agreed, run } = await open()
    const ends = new Set<string>()
    for (let point = 1, isKilled = true; isKilled; point += 1) {
      await run('1')
      const child = new Child(program, [server.url, schema, way, `${point}`])
      await child.end().catch((error) => expect(error.message).toContain('SIGKILL'))
      isKilled = child.process.signalCode !== null
      const months = await agreed()
      if (isKilled) ends.add(JSON.stringify(months))
      else expect(months).toEqual(changed)
    }
    expect([...ends]).toEqual([['1'], changed].map((months) => JSON.stringify(months)))
  },
  300_000,
)

it.each(WAYS)('a rollback at any statement of the change %s leaves all three as they were', async (way, changed) => {
  const { client, agreed, run } = await open()
  await run('1')
  for (let point = 1; ; point += 1) {
    let sent = 0
    const query = (...statement) => (++sent === point ? Promise.reject(new Error('stop')) : client.query(...statement))
    await run(way, { query }).catch(() => client.query('ROLLBACK'))
    expect(await agreed()).toEqual(sent < point ? changed : ['1'])
    if (sent < point) break
  }
})

/** An application in which each row has one job and one schedule, all of the same month. `way` is the new month, or `remove`. */
export async function change(client, schema: string, way: string, jobs, schedules): Promise<void> {
  await client.query('BEGIN')
  await client.query(`DELETE FROM ${schema}.reports`)
  await jobs.cancelWithin(client, 'report')
  if (way === 'remove') await schedules.removeWithin(client, 'report')
  else {
    await client.query(`INSERT INTO ${schema}.reports VALUES ($1)`, [way])
    await jobs.enqueueWithin(client, way, { id: 'report', runAt: new Date('2100-01-01') })
    await schedules.setWithin(client, 'report', jobs, way, { cron: `0 0 1 ${way} *` })
  }
  await client.query('COMMIT')
}

/** Changes a row, its job and its schedule in one transaction, and kills itself before or after its n-th statement. */
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { Schedules } from 'millrace/workflow'
import pg from 'pg'
import { change } from '../reports.ts'

const [url, schema, way, point] = process.argv.slice(2)
const client = new pg.Client(url)
await client.connect()
const backend = postgresBackend(url, { schema })

let passed = 0
function pass(): void {
  if (++passed === Number(point)) process.kill(process.pid, 'SIGKILL')
}
const doomed = {
  query(text: string, values?: string[]) {
    const answer = client.query(text, values)
    pass()
    return answer.finally(pass)
  },
}

await change(doomed, schema, way, new Queue('jobs', { backend }), new Schedules('shop', { backend }))
await Promise.all([backend.close(), client.end()])

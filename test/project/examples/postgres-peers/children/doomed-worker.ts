/** A worker of one of the three libraries that begins one job, says which, and waits for its kill. */
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'

const [library, url, name, peerPath] = process.argv.slice(2)
const hang = ({ row }) => new Promise(() => process.send(row))

if (library === 'Millrace') {
  await new Queue(name, { backend: postgresBackend(url), leaseMs: 1_000 }).work(({ payload }) => hang(payload))
} else if (library === 'pg-boss') {
  const { PgBoss } = await import(/* @vite-ignore */ peerPath)
  const boss = await new PgBoss(url).start()
  await boss.work(name, ([{ data }]) => hang(data))
} else {
  const { run, Logger } = await import(/* @vite-ignore */ peerPath)
  await run({ connectionString: url, logger: new Logger(() => () => {}), taskList: { mail: hang, pdf: hang } })
}

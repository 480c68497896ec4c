/** Plays the bad day on SQLite, or on the store that the argument names. It takes about two minutes. */
import { openBackend } from './backend.ts'
import { playDay } from './day.ts'
import { openFiles } from './pipeline.ts'

const [store = 'sqlite:bad-day.db'] = process.argv.slice(2)
const backend = openBackend(store)
const files = openFiles(backend)

console.log('The day takes about two minutes.')
const day = await playDay({ store, send: (file) => files.enqueue(file, { key: file.tenant }) })
console.table(day.files.map(({ name, rows, ms }) => ({ name, rows, seconds: Math.round(ms / 100) / 10 })))
console.log(`While the database was down, it refused ${day.savesInOutage} saves.`)
console.log(`Through ${day.deploys} deploys, each needed row was paid ${day.paidPerNeededRow.toFixed(2)} times.`)
await backend.close()

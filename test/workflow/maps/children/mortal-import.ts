/** `mortal-import URL FILE VERB COUNT MOMENT`: works on the repaired import, and kills itself `before`, `during` or `after` its call number COUNT of VERB. */
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { viewOf } from '../../../support/workflow/world.ts'
import { openImport } from './import.ts'

const [url = '', file = '', fatalVerb = '', count, moment] = process.argv.slice(2)
const onServer = url.startsWith('redis:') ? redisBackend : postgresBackend
const store = url.startsWith('sqlite:') ? sqliteBackend(url, { durability: 'normal' }) : onServer(url)
const die = () => process.kill(process.pid, 'SIGKILL')

let calls = 0
const backend = viewOf(store, (verb, call) => {
  if (!new RegExp(fatalVerb).test(verb) || ++calls !== Number(count)) return call()
  if (moment === 'before') die()
  if (moment === 'during') setImmediate(die)
  return Promise.resolve(call()).finally(die)
})
await Promise.all(openImport(backend, file).work(true))

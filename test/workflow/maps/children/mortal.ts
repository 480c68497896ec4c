/** `mortal URL COUNT MOMENT`: works on the mailing, and kills itself `before`, `during` or `after` its settlement number COUNT. */
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { viewOf } from '../../../support/workflow/world.ts'
import { openMailing } from './mailing.ts'

const [url = '', count, moment] = process.argv.slice(2)
const onServer = url.startsWith('redis:') ? redisBackend : postgresBackend
const store = url.startsWith('sqlite:') ? sqliteBackend(url, { durability: 'normal' }) : onServer(url)
const die = () => process.kill(process.pid, 'SIGKILL')

let settlements = 0
const backend = viewOf(store, (verb, call) => {
  if (!verb.startsWith('settle') || ++settlements !== Number(count)) return call()
  if (moment === 'before') die()
  if (moment === 'during') setImmediate(die)
  return Promise.resolve(call()).finally(die)
})
await Promise.all(openMailing(backend).work())

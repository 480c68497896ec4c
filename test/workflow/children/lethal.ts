/** `lethal URL LOG`: a worker whose runs end the process, or nearly do. The id of a run chooses its function. */
import { writeFileSync } from 'node:fs'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { type Run, Workflow } from 'millrace/workflow'
import '../../support/children/steady-timers.js'

const [url = '', log = ''] = process.argv.slice(2)
const note = (text: string) => writeFileSync(log, `${text} `, { flag: 'a' })
const die = () => process.kill(process.pid, 'SIGKILL')
const bookCar = (run: Run) => run.do('car', () => Promise.reject(new Error('no car')), { maxDeliveries: 1 })

const FUNCTIONS: Record<string, (run: Run) => Promise<unknown>> = {
  async branches(run) {
    const car = bookCar(run)
    const [room, ride] = [car.catch(() => run.sleep('hotel', 10)), car.then(String)]
    return [await room, await ride]
  },
  async closure(run) {
    await run.do('before', () => note('before'))
    await run.do('kill', () => [note('kill'), die()], { maxDeliveries: 3, retry: { baseMs: 1 } })
  },
  async exit() {
    die()
  },
}

const backend = url.startsWith('sqlite:') ? sqliteBackend(url, { durability: 'normal' }) : redisBackend(url)
await new Workflow('lethal', { backend, leaseMs: 600_000 }).work((run) => FUNCTIONS[run.id](run))

/** The worker of one build in `beside.ts`. Answers `'start'` and `'stop'`, and sends the time whenever a handler starts. */
import { now } from '../redis/store.ts'
import { openQueues, WAYS, type Way } from './builds.ts'

const [build = '', way] = process.argv.slice(2)
const queues = await openQueues(JSON.parse(build))
const sendTime = (): void => void process.send?.(now())
let stop = new AbortController()
let working: Promise<unknown> | undefined

process.once('disconnect', () => process.exit())
process.on('message', async (request) => {
  if (request === 'start') {
    stop = new AbortController()
    working = WAYS[way as Way](queues, sendTime, stop.signal)
  } else {
    stop.abort()
    await working
  }
  sendTime()
})
sendTime()

/** Makes one call of the library. Plain JavaScript, because a loader of TypeScript would hide its memory. */
import { Queue, Topic } from 'millrace'

const [name, queueName, argument] = process.argv.slice(2)
const url = process.env.MILLRACE_URL
const [store] = url.split(':')
const backend = (await import(`millrace/${store}`))[`${store}Backend`](url)
const queue = () => new Queue(queueName, { backend })
const fits = ({ reason }) => reason.includes(argument)

async function readAll(listing) {
  for await (const _ of listing);
}

const CALLS = {
  queues: () => backend.queues(),
  groups: () => new Topic(queueName, { backend }).groups(),
  stats: () => queue().stats(),
  explain: () => queue().explain(argument),
  peek: () => readAll(queue().peek()),
  deadLetters: () => readAll(queue().deadLetters),
  requeueAll: () => queue().deadLetters.requeueAll(fits),
  purgeAll: () => queue().deadLetters.purgeAll(fits),
  purge: () => queue().purge(),
}

// Connects first, so that the time is that of the call.
await new Queue('other-0', { backend }).stats()
globalThis.cpuBefore = process.cpuUsage()
await CALLS[name]()
await backend.close()

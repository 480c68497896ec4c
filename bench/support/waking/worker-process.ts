/** The second process of `waking.ts`. Sends the time when its workers have started, and whenever a handler starts. */
import { now } from '../redis/store.ts'
import { CLIENTS, type ClientName } from './clients.ts'

const [name, address = '', workers] = process.argv.slice(2)
const sendTime = async (): Promise<void> => void process.send?.(now())

process.once('disconnect', () => process.exit())
for (let count = 0; count < Number(workers); count += 1) {
  const client = await CLIENTS[name as ClientName](address)
  void client.consume(1, sendTime, new AbortController().signal)
}
await sendTime()

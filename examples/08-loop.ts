/** A loop instead of a handler. It claims the next message when it asks for one, and none after you leave it. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using greetings = new Queue<string>('greetings', { backend: memoryBackend() })
await greetings.enqueueAll([{ payload: 'hello' }, { payload: 'stop' }, { payload: 'never seen' }])

for await (const delivery of greetings.source()) {
  console.log(delivery.payload)
  // Ack, fail or release each delivery. If you `continue` without doing so, its message stays claimed.
  await delivery.ack()
  if (delivery.payload === 'stop') break
}
console.log('left:', await greetings.size())

// Prints:
// hello
// stop
// left: 1

/** A source is an Observable. `handle` gives a handler to the `mergeMap` of RxJS, and acks each message. */
import { handle, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { bufferCount, mergeMap } from 'rxjs'

await using words = new Queue<string>('words', { backend: memoryBackend() })
await words.enqueueAll(['one', 'two', 'three', 'four', 'five', 'six'].map((payload) => ({ payload })))

const lengths = pipe(
  words.source({ until: 'empty' }),
  mergeMap(
    handle(({ payload }) => payload.length),
    2,
  ),
  bufferCount(3),
)
for await (const group of lengths) console.log(group)

// Prints:
// [ 3, 3, 5 ]
// [ 4, 4, 3 ]

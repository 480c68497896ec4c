/** Throws unless Millrace has the program's own RxJS, and tells a stream from a loop by the stack. Then prints `one RxJS`. */
import assert from 'node:assert/strict'
import { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { firstValueFrom, Observable, of } from 'rxjs'

/** CommonJS cannot await at its top level. */
async function main() {
  const warnings = []
  const queue = new Queue('mails', { backend: memoryBackend(), onWarning: ({ code }) => warnings.push(code) })
  assert(queue.source() instanceof Observable, 'Millrace has another class Observable')

  await queue.enqueue('hello')
  const shout = mergeMap(({ payload }) => of(payload.toUpperCase()), 1)
  assert.equal(await firstValueFrom(pipe(queue.source(), shout)), 'HELLO')

  await queue.enqueue('for a loop')
  for await (const delivery of queue.source({ until: 'empty' })) await delivery.ack()
  assert.deepEqual(warnings, [])
  await queue.enqueue('for a stream')
  const write = (delivery, _, done) => delivery.ack().then(() => done())
  await assert.rejects(pipeline(queue.source(), new Writable({ objectMode: true, write })), /toReadable/)

  await queue.close()
  console.log('one RxJS')
}

void main()

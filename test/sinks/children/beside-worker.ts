/** Runs the programs that its arguments name beside a `runWorker`. Each saves six of 30 rows, and then waits for the signal to act. */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { collect, drain, forEach, gracefulShutdown, mergeMap, pipe, Queue, run, toQueue, toReadable } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'

const backend = memoryBackend()
const say = (text: string) => process.send?.(text)
const [signalled, worker] = [once(process, 'SIGTERM'), new Queue('jobs', { backend }).runWorker(() => {})]

/** Long enough for an early error of another program to end the process. */
const outlastWorker = () => worker.then(() => sleep(300))

async function loop(source, save): Promise<void> {
  for await (const row of source) {
    await save(row).then(() => row.ack(), row.fail)
    if (row.payload === 29) break
  }
}

const flush = ({ length }) => say(`flushed ${length}`)
const buffered = (rows, save) => pipe(rows.source(), mergeMap(save, 1), rx.bufferCount(100))
const flushing = (results) => rx.lastValueFrom(results.pipe(rx.bufferCount(100), rx.tap(flush)))

const PROGRAMS = {
  drain: (rows, save) => drain(pipe(rows.source(), mergeMap(save, 1))),
  collect: (rows, save) => collect(pipe(rows.source(), mergeMap(save, 1), rx.take(30))),
  forEach: (rows, save) => forEach(rows.source(), (row) => save(row).then(() => row.ack(), row.fail)),
  run: (rows, save) => run(pipe(rows.source(), rx.take(30), mergeMap(save, 1))),
  loop: (rows, save) => loop(rows.source(), save),
  stream: (rows, save) => loop(toReadable(rows.source({ credit: 1 })), save),
  work: (rows, save) => rows.work(save),
  toQueue: (rows, save) => toQueue(rows.source(), new Queue('saved', { backend }), save),
  workflow(rows, save) {
    void rows.work(save)
    return new Workflow('orders', { backend }).work(() => {})
  },
  lastValue: (rows, save) => rx.lastValueFrom(pipe(rows.source(), mergeMap(save, 1), rx.take(30), rx.toArray())),
  mergedCollect: (rows, save) =>
    collect(rx.merge(rx.EMPTY, pipe(rows.source(), mergeMap(save, 1))).pipe(rx.take(30), rx.count())),
  lastResult: (rows, save) => rx.lastValueFrom(pipe(rows.source(), rx.take(30), mergeMap(save, 1))),
  method: (rows, save) => pipe(rows.source(), mergeMap(save, 1), rx.take(30)).forEach(() => {}),
  byHand: (rows, save) => rows.source().forEach((row) => void save(row).then(() => row.ack(), row.fail)),
  callback: (rows, save) =>
    new Promise<void>((complete, error) => buffered(rows, save).subscribe({ next: flush, complete, error })),
  subscriber: (rows, save) =>
    new Promise<void>((close) => {
      const results = pipe(buffered(rows, save), rx.finalize(close))
      results.subscribe({ next: flush, complete: () => say('subscriber is complete') })
    }),
  service: (rows, save) => rx.lastValueFrom(pipe(rows.source(), mergeMap(save, 1))),
  merged: (rows, save) => flushing(rx.merge(rx.EMPTY, pipe(rows.source(), mergeMap(save, 1), rx.map(String)))),
  retried: (rows, save) =>
    flushing(rx.defer(() => pipe(rows.source(), mergeMap(save, 1), rx.map(String))).pipe(rx.retry())),
  piped: (rows, save) => flushing(pipe(rows.source(), mergeMap(save, 1), rx.retry(), rx.mergeWith(rx.EMPTY))),
  shared: (rows, save) =>
    flushing(rx.defer(() => pipe(rows.source(), mergeMap(save, 1), rx.map(String))).pipe(rx.share())),
  relayed(rows, save) {
    const results = new rx.Subject()
    pipe(rows.source(), mergeMap(save, 1), rx.map(String)).subscribe(results)
    return flushing(results)
  },
  quietLoop: (rows, save) => loop(rows.source(gracefulShutdown()), save),
  stoppedLoop(rows, save) {
    const source = rows.source()
    process.prependOnceListener('SIGTERM', () => void source.stop({ drainMs: 60_000 }))
    return loop(source, save)
  },
  flush(rows) {
    say('flush waits')
    return signalled.then(() => drain(pipe(rows.source(), mergeMap(outlastWorker, 30))))
  },
  flushLoop(rows) {
    say('flushLoop waits')
    const save = ({ payload }) => (payload === 0 ? outlastWorker() : Promise.resolve())
    return signalled.then(() => loop(rows.source({ until: 'empty' }), save))
  },
  slowStop(rows, save) {
    const write = ({ length }) => outlastWorker().then(() => say(`flushed ${length}`))
    return run(pipe(rows.source(), mergeMap(save, 1), rx.bufferCount(100), rx.concatMap(write)), gracefulShutdown())
  },
}

/** What the seventh row waits for after the signal, unless it is aborted. Default: the end of the worker. */
const LAST_WAITS = { stoppedLoop: () => sleep(300), slowStop: outlastWorker }

async function start(name: string): Promise<void> {
  const rows = new Queue<number>(name, { backend, onWarning() {} })
  await rows.enqueueAll(Array.from({ length: 30 }, (_, payload) => ({ payload })))
  async function save({ payload, signal }) {
    if (payload !== 6) return payload
    say(`${name} waits`)
    await Promise.race([once(signal, 'abort'), signalled.then(LAST_WAITS[name] ?? (() => worker))])
    signal.throwIfAborted()
    return payload
  }
  await PROGRAMS[name](rows, save)
  const { ready, claimed } = await rows.stats()
  say(`${name} goes on: ${ready} ready, ${claimed} claimed`)
}

await Promise.all([worker.then(() => say('worker has ended')), ...process.argv.slice(2).map(start)])

import {
  batch,
  concatMap,
  consume,
  type Delivery,
  forEach,
  handle,
  type Middleware,
  mergeMap,
  pipe,
  Queue,
} from 'millrace'
import { cancelSweep } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../../support/marbles/handlers.ts'

describe('a cancel', () => {
  const slow: Middleware['work'] = async (_, next) => {
    await frames(1)
    await next().catch(() => {})
    await frames(1)
  }
  const ended = (delivery: Delivery<string>) => frames(2).then(() => delivery.signal.throwIfAborted())
  const enqueue: Middleware['enqueue'] = ({ entries }, next) => frames(1).then(() => next(entries))
  const SWEEPS: [string, Parameters<typeof cancelSweep<string>>[0]['scenario']][] = [
    ['a stream', (source) => pipe(source, mergeMap(takes(2), 2))],
    ['an async function', (source) => pipe(source, mergeMap(ended, 2))],
    ['handle', (source) => source.pipe(rx.mergeMap(handle(takes(2)), 2))],
    [
      'a batch',
      (source) =>
        pipe(
          source,
          batch({ size: 2, withinMs: 2 }),
          concatMap(() => rx.timer(2)),
        ),
    ],
    ['forEach', (source, { signal }) => forEach(source, (d) => ended(d).then(() => d.ack()), { signal })],
    [
      'forward',
      (source, { queue, signal }) => {
        const to = new Queue<string>('next', { backend: queue.backend, middleware: [{ enqueue }] })
        return consume(source, (d) => d.forward(to, d.payload), { signal })
      },
    ],
  ]

  it.each(SWEEPS)('at any instant loses nothing of %s inside slow middleware', async (_, scenario) => {
    const options = { middleware: [{ work: slow }], latencies: { settle: { request: 1, reply: 1 } } }
    const { runs } = await cancelSweep({ arrivals: 'ab-c', frames: 14, scenario, options })
    expect(runs).toBeGreaterThan(60)
  })
})

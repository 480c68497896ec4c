/**
 * Lets the lanes of a stage or a handler read from a `KeyGate`. Each pending `next()` is a free lane.
 */
import { Channel } from '../../async/channel.js'
import { type Reader, type Result, stopAndRelease } from '../../async/reader.js'
import type { Scope } from '../../consumer/scope.js'
import type { BaseFlow } from '../../flow/flow.js'
import type { LaneWorker, OnSettling } from '../dispatcher.js'
import { type GateOwner, KeyGate } from './key-gate.js'

export class SharedReader<V> implements Reader<V> {
  readonly gate: KeyGate<V>
  readonly #lanes = new Channel<V>()

  constructor(flow: BaseFlow<V>, scope: Scope, step: Omit<GateOwner<V>, 'demand' | 'start' | 'onEnd'>) {
    this.gate = new KeyGate(flow, scope, {
      ...step,
      demand: () => this.#lanes.demand,
      start: (value) => this.#lanes.push(value),
      onEnd: (end) => this.#lanes.end(end),
    })
  }

  get credit(): number | undefined {
    return this.gate.source.credit
  }

  workerFor(make: (onSettling: OnSettling) => LaneWorker<V>, onSettling: OnSettling): LaneWorker<V> {
    return this.gate.loans.workerFor(make, onSettling)
  }

  next(): Promise<Result<V>> {
    const result = this.#lanes.next()
    this.gate.update()
    return result
  }

  return(): Promise<unknown> {
    return stopAndRelease(this.gate.source, () => this.gate.stop())
  }
}

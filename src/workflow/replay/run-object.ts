/**
 * Makes the `Run` that the function gets.
 */
import { createHash } from 'node:crypto'
import { StepError } from '../errors.js'
import type { Closure, DoOptions, Run, StepOptions, WaitOptions } from '../run.js'
import type { Host } from '../runs/host.js'
import { storeValue } from '../values.js'
import { doing, sending, sleeping, sleepingUntil, waiting } from './calls.js'
import type { Answer, Replay } from './replay.js'

export function runObject(replay: Replay, { records, codec }: Host, tag: string): Run {
  const { backend } = records.queue
  const all = (answer: Answer) => resultsOf(replay, answer) as never[]
  const first = (answer: Answer) => all(answer)[0] as never
  let uuids = 0
  return {
    id: replay.id,
    do: (name, closure, options) => replay.call(name, doing(closure, options), first),
    step: (name, to, input, options) => replay.call(name, sending(backend, to, [input], options), first),
    map: (name, to, inputs, options) => replay.call(name, sending(backend, to, inputs, options, true), all),
    mapSettled: (name, to, inputs, options) =>
      replay.call(name, sending(backend, to, inputs, options), ({ ends }) => ends as never),
    sleep: (name, ms) => replay.call(name, sleeping(ms), first),
    sleepUntil: (name, date) => replay.call(name, sleepingUntil(date), first),
    waitFor: (name, options) => replay.call(name, waiting('wait', name, options), first),
    receive: (name: string, options?: WaitOptions) => replay.call(name, waiting('receive', name, options), first),
    undo(name: string, to: object, input?: unknown, options?: StepOptions) {
      if (typeof to === 'function') replay.nameUndo(name, doing(to as Closure, input as DoOptions))
      else replay.nameUndo(name, sending(backend, to, [input], options))
    },
    now: () => replay.now,
    uuid() {
      replay.isInTime('uuid()')
      return uuidOf(`${tag}/${uuids++}`)
    },
    changed: (name) => replay.hasChanged(name),
    restart(input) {
      if (replay.isInTime('restart()')) replay.endWith({ state: 'restart', input: storeValue(input, 'input', codec) })
      return new Promise(() => {})
    },
  }
}

function resultsOf(replay: Replay, { name, ends, index, cause }: Answer): unknown[] {
  const end = ends[index]
  if (end && end.state !== 'done')
    throw replay.onStepError(new StepError(name, index, end.state, end.reason, { ends, cause }))
  return ends.map((each) => (each as { readonly result: unknown }).result)
}

/** It has the form of version 4, which every validator takes. */
function uuidOf(seed: string): string {
  const hex = createHash('sha256').update(seed).digest('hex')
  return hex.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5')
}

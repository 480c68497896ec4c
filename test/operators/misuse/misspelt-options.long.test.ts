/** TypeScript 7 reports only the last overload that it has tried. That overload must not blame an option which is right. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { ROOT } from '../../support/test-files.ts'

const HEAD = `
  import * as m from 'millrace'
  import { type Broker, brokerSource } from 'millrace/broker'
  import type { JsonRun, Run, Task } from 'millrace/workflow'
  declare const queue: m.Queue<string>, source: m.QueueSource<string>, broker: Broker, signal: AbortSignal
  declare const run: Run, jsonRun: JsonRun, task: Task<string, number>
  const send = async ({ payload }: m.Delivery<string>) => payload.length
  const lengths = (texts: string[]) => texts.map(({ length }) => length)
  async function* pages() { yield 1 }
`

/**
 * The forms of each export that has overloads. The option that ends in `Typo` is the only mistake.
 *
 * Five forms are missing: `peek({ state: 'finished' })`, `requeueAll({ from })`, `deadLetter({ all })`, `run.receive(name, options)`
 * and `run.undo` with a closure. A wider last overload would accept wrong calls, or change a type that released programs derive.
 */
const CALLS = [
  'm.mergeMap(send, { concurrency: 2, timeoutTypo: 1 })',
  'm.mergeMap(send, { concurrencyTypo: 2 })',
  'm.mergeMap(send, 2, { ordered: true, timeoutTypo: 1 })',
  'm.mergeMapSettled(send, { concurrency: 2, timeoutTypo: 1 })',
  'm.mergeMapSettled(send, 2, { ordered: true, timeoutTypo: 1 })',
  'm.mergeMapSettled(pages, 2, { resumable: true, timeoutTypo: 1 })',
  'm.concatMap(send, { concurrency: 1, prefetch: 1, timeoutTypo: 1 })',
  'm.mapPayload((text: string) => text, { concurrency: 2, cleanUp() {}, timeoutTypo: 1 })',
  'm.mapBatch(lengths, { concurrency: 2, returnsErrors: true, cleanUp() {}, timeoutTypo: 1 })',
  'm.mapBatch(lengths, { concurrency: m.adaptive({ max: 4 }), timeoutTypo: 1 })',
  'm.pipe(source, m.batch({ size: 2, withinMs: 1 }), m.mapBatch((all) => all, { concurrency: m.adaptive({ max: 4 }), nameTypo: 1 }))',
  'm.mapParts((text: string) => [text], m.mergeMap(send, 1), { resumable: true, nameTypo: 1 })',
  'm.batch({ size: 2, withinMs: 1, lookAheadTypo: 1 })',
  'm.batch({ size: 2, withinMs: 1, bytes: 9, bytesOfTypo: 1 })',
  'm.pipe(source, m.broadcast([m.mergeMap(send, 1)], { resumable: ["a"], nameTypo: 1 }))',
  'm.bulkhead({ concurrency: 2, by: String, lookAheadTypo: 1 })',
  'm.deadLetter({ to: queue, whenTypo: 1 })',
  'm.filter(Boolean, { otherwise: "ack", nameTypo: 1 })',
  'm.merge([source], { signal, ageingTypo: 1 })',
  'm.oneAtATime({ by: String, lookAheadTypo: 1 })',
  'm.rateLimit({ limit: 1, perMs: 1, by: String, costTypo: 1 })',
  'm.json({ strictTypo: false })',
  'm.drain(source, { until: "empty", signalTypo: 1 })',
  'm.toQueue(source, queue, { concurrency: 2, signalTypo: 1 })',
  'm.toQueue(source, queue, String, { concurrency: 2, signalTypo: 1 })',
  'm.toReadable(source, { signal, whenLeftTypo: 1 })',
  'queue.peek({ state: "ready", limitTypo: 1 })',
  'queue.deadLetters.requeue("a", { from: queue, repairTypo: 1 })',
  'queue.deadLetters.requeue("a", { payload: "b", fromTypo: 1 })',
  'brokerSource("a", broker, { leaseMs: 1, signalTypo: 1 })',
  'task.request("a", { signal, timeoutTypo: 1 })',
  'run.receive(["a"], { timeoutTypo: 1 })',
  'run.undo("a", task, "b", { delayMs: 1, priorityTypo: 1 })',
  'jsonRun.do("a", () => 1, { timeoutMs: 1, attemptsTypo: 1 })',
]

/** Guesses from other libraries, each with the cure that the compiler shows. */
const GUESSES = [
  ['m.mergeMap((job: m.Delivery<string>) => job.nack(), 1)', 'Call fail(error), requeue() or release()'],
  ['m.mergeMap(({ nack }: m.Delivery<string>) => nack(new Error()), 1)', 'Call fail(error), requeue() or release()'],
]
const LINES = [...CALLS, ...GUESSES.map(([guess]) => guess)]

let errors: string[]

function errorOf(call: string): string {
  const line = HEAD.split('\n').length + LINES.indexOf(call)
  return errors.filter((each) => each.startsWith(`calls.ts(${line},`)).join('')
}

beforeAll(() => {
  mkdirSync(join(ROOT, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(ROOT, '.cache/misspelt-'))
  writeFileSync(join(folder, 'calls.ts'), HEAD + LINES.join('\n'))
  writeFileSync(join(folder, 'tsconfig.json'), '{ "extends": "../../tsconfig.json", "include": ["calls.ts"] }')
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const { stdout } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], { cwd: folder, encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  errors = stdout.split(/^(?=\S)/m)
})

it.each(CALLS)('the compiler names the misspelt option of %s', (call) => {
  const [typo] = /\w+Typo/.exec(call)
  expect(errorOf(call)).toMatch(new RegExp(`'${typo}' does not exist`))
})

it.each(GUESSES)('the compiler names the cure of %s', (guess, cure) => {
  expect(errorOf(guess)).toContain(cure)
})

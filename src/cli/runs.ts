/**
 * The runs of workflows: lists them, says what one waits for, and cancels one.
 */
import { WORKFLOW } from '../contract/names.js'
import { printable, shellWord } from '../contract/safe-text.js'
import { openQueue } from '../diagnosis/open.js'
import type { Backend } from '../index.js'
import { type RunState, type RunStatus, type RunSummary, type StepStatus, Workflow } from '../workflow/index.js'
import { ago, commandLine, cut, jsonOf, type OutputOptions, print, printListing, styled } from './output.js'
import { type Advice, adviseOnMessage } from './why.js'

const HEAD = ['WORKFLOW', 'ID', 'STATE', 'STARTED', 'ENDED', '']
/** A run may have a thousand open steps. */
const MAX_STEPS_SHOWN = 10

interface ListOptions extends OutputOptions {
  readonly state?: RunState
  readonly blocked?: boolean
  readonly limit: number
}

interface WhyOptions extends OutputOptions {
  readonly url: string
}

type Listed = RunSummary & { readonly workflow: string }

/** Prints the runs of one workflow, or of all. */
export async function runs(backend: Backend, given: string | undefined, options: ListOptions): Promise<void> {
  const all = await Workflow.names(backend)
  const chosen = given === undefined ? all : all.filter((name) => given === name || given === WORKFLOW + name)
  if (given !== undefined && chosen.length === 0)
    throw new Error(`there is no workflow ${shellWord(given)}. The store has: ${wordsOf(all) || 'none'}`)
  await printListing(runsOf(backend, chosen, options), options, { head: HEAD, rowOf, none: 'No runs.' })
}

async function* runsOf(backend: Backend, names: readonly string[], options: ListOptions): AsyncGenerator<Listed> {
  const { state, blocked } = options
  for (const workflow of names)
    for await (const run of new Workflow(workflow, { backend }).list(state ? { state } : {}))
      if (run.blocked || !blocked) yield { workflow, ...run }
}

function rowOf({ workflow, id, state, startedAt, endedAt, end, blocked, undoFailed }: Listed): string[] {
  const undos = undoFailed.length > 0 && `undo failed: ${wordsOf(undoFailed)}`
  const note = [undos, blocked?.error, end?.state === 'failed' && end.reason].filter(Boolean).join('; ')
  const instants = [startedAt, endedAt].map((at) => (at === undefined ? '-' : ago(at)))
  return [shellWord(workflow), shellWord(id), state, ...instants, cut(note)]
}

const CANCELLED = {
  cancelling: 'will be cancelled. A worker of the workflow stops its open steps, and then runs its undos.',
  finished: 'has ended before.',
  unknown: 'is unknown.',
}

export async function cancelRun(backend: Backend, name: string, id: string, options: OutputOptions): Promise<void> {
  const state = await new Workflow(name, { backend }).cancel(id)
  print({ id, state }, options, () => `Run ${shellWord(id)} ${CANCELLED[state]}`)
  if (state === 'unknown') process.exitCode = 1
}

/** Prints which steps a run waits for, and why each of them waits. */
export async function whyRun(backend: Backend, name: string, id: string, options: WhyOptions): Promise<void> {
  const { facts, lines } = await explainRun(backend, name, id, options.url)
  const [first = '', ...others] = lines.map(printable)
  print(facts, options, () => [styled('bold', first), ...others].join('\n'))
  if (facts.state === 'unknown') process.exitCode = 1
}

interface Explained {
  readonly facts: { readonly state: string } & Record<string, unknown>
  readonly lines: readonly string[]
}

async function explainRun(backend: Backend, workflow: string, id: string, url: string): Promise<Explained> {
  const run = `Run ${shellWord(id)}`
  const status = await new Workflow(workflow, { backend }).status(id)
  if (!status) {
    const advice: Advice = ['is unknown: never started, or ended so long ago that it is forgotten.', 'check the id.']
    return { facts: { workflow, id, state: 'unknown' }, lines: linesOf(run, advice) }
  }
  const own = adviseOnRun(status, commandLine('cancel', url, [WORKFLOW + workflow, id]))
  const notes = notesOn(status)
  if (own) {
    const [reason, next] = linesOf(run, own)
    return { facts: { workflow, ...status }, lines: [reason, ...notes, next] }
  }
  const open = status.steps.filter(({ isOver }) => !isOver)
  const shown = await Promise.all(open.slice(0, MAX_STEPS_SHOWN).map((step) => explainStep(backend, step, url)))
  const steps = open.length === 1 ? 'one step' : `${open.length} steps`
  const lines = shown.flatMap((step) => step.lines).map((line) => `  ${line}`)
  const facts = { workflow, ...status, waitsFor: shown.map((step) => step.facts) }
  return { facts, lines: [`${run} is ${status.state}, and waits for ${steps}.`, ...lines, ...notes] }
}

function notesOn({ undoReasons, unusedValues }: RunStatus): string[] {
  const undos = Object.entries(undoReasons).slice(0, MAX_STEPS_SHOWN)
  const notes = undos.map(([name, reason]) => `Undo ${shellWord(name)} failed: ${reason}`)
  if (unusedValues.length === 0) return notes
  return [...notes, `It has values that it has not waited for. Check their names: ${cut(wordsOf(unusedValues))}`]
}

function wordsOf(names: readonly string[]): string {
  return names.map(shellWord).join(', ')
}

const START_A_WORKER = 'start a worker of the workflow, or wait until one is free.'

/** `undefined` if the run waits for its steps. */
function adviseOnRun(status: RunStatus, cancel: string): Advice | undefined {
  const { end, endedAt = 0, blocked, startedAt, steps, undoFailed } = status
  if (end?.state === 'done')
    return [`was done ${ago(endedAt)}. Result: ${cut(jsonOf(end.result ?? null))}`, 'nothing is left to do.']
  if (end) {
    const undos = wordsOf(undoFailed)
    return [
      `${end.state === 'failed' ? 'failed' : 'was cancelled'} ${ago(endedAt)}: ${end.reason}`,
      undos ? `check whether the work of these undos is done: ${undos}` : 'start it with a new id if you need it.',
    ]
  }
  if (status.isCancelPending) return ['has a cancel, but no worker has seen it yet.', START_A_WORKER]
  if (blocked) {
    const retry =
      blocked.retryAt > Date.now() ? `a worker tries again ${ago(blocked.retryAt)}` : 'the next free worker tries again'
    return [`cannot go on: ${blocked.error}`, `${retry}. Repair the cause, or cancel the run: ${cancel}`]
  }
  if (startedAt === undefined) return ['has not begun.', START_A_WORKER]
  return steps.every(({ isOver }) => isOver) ? ['is ready for its next step.', START_A_WORKER] : undefined
}

async function explainStep(backend: Backend, step: StepStatus, url: string): Promise<Explained> {
  const { name, kind, queue = '', openId, ended, total, isUndo } = step
  const subject = `${isUndo ? 'Undo' : 'Step'} ${shellWord(name)}`
  if (openId === undefined) return { facts: { step: name, state: kind }, lines: linesOf(subject, adviseOnStep(step)) }
  const { facts, lines } = await (kind === 'workflow' ? explainRun : explainMessage)(backend, queue, openId, url)
  const progress = total > 1 ? `: ${ended} of ${total} have ended` : ''
  const head = `${subject} waits for ${kind} ${shellWord(queue)}${progress}.`
  return { facts: { step: name, ...facts }, lines: [head, ...lines.map((line) => `  ${line}`)] }
}

/** For a step without an open message. */
function adviseOnStep({ kind, name, queue = '', until, sent, total, isValuePending }: StepStatus): Advice {
  if (isValuePending) return ['has a value, but no worker has seen it yet.', START_A_WORKER]
  if (until !== undefined && until <= Date.now()) return [`was over ${ago(until)}.`, START_A_WORKER]
  if (kind === 'sleep') return [`sleeps, and ends ${ago(until ?? 0)}.`, 'wait.']
  if (kind === 'wait') {
    const timeout = until === undefined ? '' : `, and times out ${ago(until)}`
    return [`waits for a value${timeout}.`, `send one in your code: workflow.send(id, ${jsonOf(name)}, value).`]
  }
  if (sent === total) return ['has ended, but the run has not counted that yet.', START_A_WORKER]
  return [`has sent ${sent} of ${total} messages to ${shellWord(queue)}.`, `make room there, or ${START_A_WORKER}`]
}

async function explainMessage(backend: Backend, name: string, id: string, url: string): Promise<Explained> {
  const { queue, settings } = await openQueue(backend, name)
  const { explanation, advice, notes } = await adviseOnMessage(queue, id, { url, retention: settings.retention })
  const isOpen = ['ready', 'delayed', 'claimed', 'paused', 'limited'].includes(explanation.state)
  const [reason, next] = linesOf('Its oldest open message', isOpen ? advice : [advice[0], AWAIT_THE_CHECK])
  return { facts: { queue: name, id, ...explanation }, lines: [reason, ...notes, next] }
}

const AWAIT_THE_CHECK = 'wait. The step fails when the run next checks its messages.'

function linesOf(subject: string, [reason, next]: Advice): [string, string] {
  return [`${subject} ${reason}`, `Next: ${next}`]
}

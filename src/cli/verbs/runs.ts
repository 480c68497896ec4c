/**
 * The runs of workflows: lists them, and sends a value to one.
 */
import { type Command, Option } from 'commander'
import { WORKFLOW } from '../../contract/names.js'
import { shellWord } from '../../contract/safe-text.js'
import { ago } from '../../diagnosis/words.js'
import type { Backend } from '../../index.js'
import { type RunState, type RunSummary, Workflow } from '../../workflow/index.js'
import { verb } from '../arguments.js'
import { cut, type OutputOptions, print, printListing } from '../output.js'
import { onBackend } from '../store.js'
import { jsonOperand, wholeNumber } from '../values.js'

const HEAD = ['WORKFLOW', 'ID', 'STATE', 'STARTED', 'ENDED', '']
const RUN_STATES: readonly RunState[] = ['running', 'stopping', 'undoing', 'done', 'failed', 'cancelled']

interface ListOptions extends OutputOptions {
  readonly state?: RunState
  readonly blocked?: boolean
  readonly limit: number
}

type Listed = RunSummary & { readonly workflow: string }

export function addRuns(program: Command): void {
  verb(program, 'runs', 'show the runs of a workflow, or of all')
    .argument('[workflow]')
    .addOption(new Option('--state <state>', 'only these').choices(RUN_STATES))
    .option('--blocked', 'only those that cannot go on: they wait for their old code, say')
    .option('--limit <number>', 'at most so many', wholeNumber(1), 20)
    .action((url, given, options) =>
      onBackend(url, async (backend) => {
        const names = given === undefined ? await Workflow.names(backend) : [await workflowNamed(backend, given)]
        await printListing(runsOf(backend, names, options), options, { head: HEAD, rowOf, none: 'No runs.' })
      }),
    )
}

async function workflowNamed(backend: Backend, given: string): Promise<string> {
  const all = await Workflow.names(backend)
  const found = all.find((name) => given === name || given === WORKFLOW + name)
  if (found !== undefined) return found
  throw new Error(`there is no workflow ${shellWord(given)}. The store has: ${wordsOf(all) || 'none'}`)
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

const SENT = {
  sent: 'has the value now.',
  duplicate: 'has a value of this name already. The first one counts.',
  finished: 'has ended, or waits for this value no more. Nothing was sent.',
  unknown: 'is unknown.',
}

export function addSend(program: Command): void {
  verb(program, 'send', 'send a value to a run that waits for it')
    .argument('<workflow>')
    .argument('<id>', 'the run')
    .argument('<name>', 'the name in its waitFor')
    .argument('[json]', 'the value')
    .action((url, given, id, name, json, options) =>
      onBackend(url, async (backend) => {
        const value = json === undefined ? undefined : jsonOperand(json).value
        await send(new Workflow(await workflowNamed(backend, given), { backend }), id, name, value, options)
      }),
    )
}

async function send(workflow: Workflow, id: string, name: string, value: unknown, options: OutputOptions) {
  const { steps = [] } = (await workflow.status(id)) ?? {}
  const awaited = steps.filter(({ kind, isOver }) => kind === 'wait' && !isOver).map((step) => step.name)
  const state = await workflow.send(id, name, value)
  // A misspelt name would otherwise look like a success.
  const others = awaited.length > 0 ? ` It waits for: ${cut(wordsOf(awaited))}` : ''
  const isEarly = state === 'sent' && !awaited.includes(name)
  const note = isEarly
    ? ` It does not wait for ${shellWord(name)} yet, and keeps the value until it does.${others}`
    : ''
  print({ id, name, state }, options, () => `Run ${shellWord(id)} ${SENT[state]}${note}`)
  if (state === 'finished' || state === 'unknown') process.exitCode = 1
}

function wordsOf(names: readonly string[]): string {
  return names.map(shellWord).join(', ')
}

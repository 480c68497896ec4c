/**
 * The findings. The comment of a code says what the code means. A scene in virtual time then causes the trouble, so the
 * page quotes the sentence and the remedy that a real diagnosis gives.
 */

import { firstValueFrom, interval, timer } from 'rxjs'
import type { WorkflowFinding } from '../../src/contract/monitoring/finding.ts'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import {
  type Backend,
  BackendUnavailableError,
  consume,
  type FindingCode,
  Queue,
  type QueueOptions,
} from '../../src/index.ts'
import { memoryBackend } from '../../src/sources/memory/index.ts'
import { marbles } from '../../src/testing/index.ts'
import { type Run, Workflow } from '../../src/workflow/index.ts'
import { blocks, code, heading, type ReferencePage } from '../page.ts'
import { commentIn, parse } from './comments.ts'

type Found = Pick<WorkflowFinding, 'sentence' | 'remedy'> & { readonly code: string }
/** Works until the signal aborts. */
type Scene = (signal: AbortSignal) => Promise<readonly Found[]>

const pause = (ms: number) => firstValueFrom(timer(ms))
const quiet = { onWarning: () => {} }

interface QueueScene {
  readonly options?: Partial<QueueOptions<null>>
  readonly backend?: () => Backend
  readonly messages: number
  readonly isPaused?: boolean
  readonly everyMs?: number
  readonly handler?: () => Promise<unknown>
  readonly afterMs?: number
}

interface WorkflowScene {
  readonly runs?: number
  readonly isPaused?: boolean
  readonly limits?: { maxRunning: number }
}

const OF_A_QUEUE: Record<FindingCode, Scene> = {
  'no-consumer': onQueue({ messages: 12 }),
  'falling-behind': onQueue({ messages: 1, everyMs: 100, handler: () => pause(500) }),
  'catching-up': onQueue({ messages: 500, handler: () => pause(200) }),
  stuck: onQueue({ messages: 2, handler: () => new Promise(() => {}), afterMs: 120_000 }),
  failing: onQueue({ messages: 3, options: { maxDeliveries: 1 }, handler: fail }),
  paused: onQueue({ messages: 12, isPaused: true }),
  limited: onQueue({ messages: 12, options: { limits: { maxClaimed: 1 } }, handler: () => pause(10_000) }),
  'nearly-full': onQueue({ messages: 95, options: { limits: { maxLength: 100 } } }),
  'not-durable': onStore({ howToPersist: 'Set appendonly yes in Redis, or give it a replica.' }),
  'may-evict': onStore({
    howToStopEviction: 'Set maxmemory-policy noeviction in Redis, and give a cache its own server.',
  }),
  unchecked: onQueue({ messages: 1, backend: () => Object.assign(memoryBackend(), { space: isDown }) }),
}

const OF_A_WORKFLOW: Record<WorkflowFinding['code'], Scene> = {
  'no-consumer': onWorkflow([]),
  stuck: onWorkflow([(run) => run.sleep('cool-off', 15_000), (run) => run.do('ship', () => 'shipped')]),
  failing: onWorkflow([fail]),
  paused: onWorkflow([], { isPaused: true }),
  waiting: onWorkflow([(run) => run.waitFor('approval')]),
  limited: onWorkflow([(run) => run.sleep('cool-off', 60_000)], { runs: 4, limits: { maxRunning: 1 } }),
  unchecked: onWorkflow([(run) => run.sleep('cool-off', 60_000)], { runs: 1_100 }),
}

export async function findingsPage(): Promise<ReferencePage> {
  const { statements } = parse('src/contract/monitoring/finding.ts')
  const declarationOf = (name: string) => statements.find((each) => each.getText().includes(name))?.getText() ?? ''
  const text = blocks(
    '# Findings',
    'A diagnosis names each trouble by a code, and gives a sentence and a remedy. Each quotation is one example.',
    '## Of a queue',
    ...(await sectionsOf(OF_A_QUEUE, declarationOf('type FindingCode'), '')),
    '## Of a workflow',
    ...(await sectionsOf(OF_A_WORKFLOW, declarationOf('interface WorkflowFinding'), 'workflow-')),
  )
  // A code of one word, such as `paused`, has other meanings too.
  const names = Object.keys(OF_A_QUEUE).filter((name) => name.includes('-'))
  return { path: 'reference/findings.md', text, names: names.map((name) => ({ name, anchor: name })) }
}

async function sectionsOf(scenes: Record<string, Scene>, declaration: string, prefix: string): Promise<string[]> {
  const sections: string[] = []
  for (const [name, scene] of Object.entries(scenes)) {
    const meaning = commentIn(declaration.slice(0, declaration.indexOf(`'${name}'`)))
    const { sentence, remedy } = await play(scene, name)
    sections.push(heading(3, code(name), prefix + name), meaning, `> ${sentence}\n>\n> **Remedy:** ${remedy.text}`)
  }
  return sections
}

async function play(scene: Scene, name: string): Promise<Found> {
  const stop = new AbortController()
  const found: Found[] = []
  // The diagnosis of a workflow reads the real clock, so the scene begins shortly before now.
  const time = { startAt: Date.now() - 180_000, maxFrames: 180_000 }
  await marbles(async () => void found.push(...(await scene(stop.signal).finally(() => stop.abort()))), time)
  const finding = found.find((each) => each.code === name)
  if (!finding) throw new Error(`the scene for ${name} has found something else: ${JSON.stringify(found)}`)
  return finding
}

function onQueue(scene: QueueScene): Scene {
  const { options, backend = memoryBackend, messages, isPaused, everyMs, handler, afterMs = 15_000 } = scene
  return async (signal) => {
    const queue = new Queue<null>('mails', { backend: backend(), consumer: 'worker-1', ...quiet, ...options })
    await queue.enqueueAll(Array.from({ length: messages }, (_, n) => ({ payload: null, id: `mail-${n + 1}` })))
    if (isPaused) await queue.pause()
    if (handler) void consume(queue.source(), handler, { signal, graceMs: 0, concurrency: 1 })
    const arrivals = everyMs ? interval(everyMs).subscribe(() => void queue.enqueue(null)) : undefined
    await pause(afterMs)
    return queue.diagnose().finally(() => arrivals?.unsubscribe())
  }
}

/** Each version of the function is deployed 10 s after the one before. */
function onWorkflow(versions: ((run: Run) => Promise<unknown>)[], scene: WorkflowScene = {}): Scene {
  const { runs = 1, isPaused, ...options } = scene
  return async () => {
    const backend = memoryBackend()
    const workflow = new Workflow<null, unknown>('checkout', { backend, ...quiet, ...options })
    for (let n = 1; n <= runs; n++) await workflow.start(null, { id: `order-${n}` })
    if (isPaused) await workflow.pause()
    for (const version of versions) {
      const deploy = new AbortController()
      await Promise.all([workflow.work(version, { signal: deploy.signal }), pause(10_000).then(() => deploy.abort())])
    }
    await pause(10_000)
    return diagnoseWorkflow(backend, 'checkout')
  }
}

/** Reports its space as a Redis with this risk does. */
function onStore(risk: object): Scene {
  const space = { limit: 'maxmemory', remedy: '', maxBytes: 1e9, freeBytes: 1e9, usedBytes: 0, ...risk }
  return onQueue({ messages: 1, backend: () => Object.assign(memoryBackend(), { space: async () => space }) })
}

function isDown(): Promise<never> {
  return Promise.reject(new BackendUnavailableError('Redis has not answered'))
}

function fail(): Promise<never> {
  return Promise.reject(new Error('the mail server has refused the login'))
}

/** The table of warnings, and each way that it names to say "this is intended". */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  consume,
  drain,
  handle,
  ignoreWarnings,
  type MillraceWarning,
  mergeMap,
  mergeMapSettled,
  pipe,
  Queue,
  type QueueOptions,
} from 'millrace'
import { brokerSource } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { NonRetryableError, type Run, Workflow } from 'millrace/workflow'
import { concatMap, count, lastValueFrom } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { recordWarnings } from '../../support/marbles/warnings.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

const SOURCES = join(import.meta.dirname, '../../../src')
const TABLE = join('contract', 'monitoring', 'warning-codes.ts')
const read = (file: string) => readFileSync(join(SOURCES, file), 'utf8')
const rows = [...read(TABLE).matchAll(/\/\*\*((?:(?!\/\*\*).)*?)\*\/\s+\| '(\w+)'/gs)].map(
  ([, text = '', code = '']) => ({
    code,
    way: /Intended: (.*)/.exec(text)?.[1],
  }),
)
const codes = rows.map(({ code }) => code)

type OnWarning = NonNullable<QueueOptions<unknown>['onWarning']>
/** A program that gets a warning, unless it says that its case is intended. */
type Scene = (onWarning: OnWarning, isIntended: boolean, helpers: MarbleHelpers) => Promise<unknown>

const fail = () => Promise.reject(new Error('out of paper'))

async function filled(options: Partial<QueueOptions<string>>) {
  const queue = new Queue<string>('q', { backend: memoryBackend(), ...options })
  await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
  return queue
}

function failing(maxDeliveries: number): Scene {
  return async (onWarning, isIntended) => {
    const queue = await filled({ onWarning, maxDeliveries })
    await consume(queue.source({ until: 'empty' }), fail, isIntended ? { onFailure: () => {} } : {})
  }
}

async function working(
  onWarning: OnWarning,
  fn: (run: Run) => Promise<unknown>,
  act: (flow: Workflow<null, unknown>) => unknown,
) {
  const flow = new Workflow<null, unknown>('w', { backend: memoryBackend(), onWarning })
  const stop = new AbortController()
  const worker = flow.work(fn, { signal: stop.signal, onFailure: () => {} })
  await flow.start(null, { id: 'r' })
  await frames(50)
  await act(flow)
  await frames(200)
  stop.abort()
  await worker
}

const OWN_WAYS: Record<string, Scene> = {
  async MILLRACE_ACKS_EARLY(onWarning, isIntended) {
    const source = (await filled({ onWarning })).source({ until: 'empty' })
    const first = isIntended ? mergeMapSettled(() => 1, 1) : concatMap(handle(() => 1))
    await drain(pipe(source, first, concatMap(handle(() => 2))))
  },
  async MILLRACE_CREDIT(onWarning, isIntended) {
    const source = (await filled({ onWarning })).source({ until: 'empty', ...(isIntended && { credit: 1 }) })
    await lastValueFrom(source.pipe(concatMap(({ ack }) => frames(1).then(() => ack()))))
  },
  MILLRACE_DEAD_LETTER: failing(1),
  MILLRACE_FAILED: failing(2),
  async MILLRACE_RESULTS_CUT(onWarning, isIntended) {
    const stop = new AbortController()
    const source = (await filled({ onWarning })).source({ signal: stop.signal })
    await expectUnfinished(
      drain(
        pipe(
          source,
          mergeMap(() => stop.abort(), 1),
          count(),
        ),
        isIntended ? { whenStopped: 'cut' } : {},
      ),
    )
  },
  async MILLRACE_SETTING_CHANGED(onWarning, isIntended) {
    const backend = memoryBackend()
    await filled({ backend, maxDeliveries: 2 })
    if (isIntended) await new Queue('q', { backend, onWarning }).configure({ maxDeliveries: 3 })
    await filled({ backend, onWarning, maxDeliveries: 3 })
  },
  MILLRACE_STEP_KEPT(onWarning, isIntended) {
    const pay = vi.fn().mockRejectedValueOnce(new NonRetryableError('no funds'))
    const checkout = async (run: Run) => {
      try {
        await run.do('pay', pay)
      } finally {
        await run.do('record', () => 1, isIntended ? { afterRetry: 'keep' } : {})
      }
    }
    return working(onWarning, checkout, (flow) => flow.retry('r'))
  },
  async MILLRACE_TEST_SCHEDULER(onWarning, isIntended, { testQueue }) {
    testQueue('aa', isIntended ? { a: { payload: 'a', id: 'a' } } : undefined, { onWarning })
    await frames(2)
  },
}

/** One warning from each kind of object that takes an `onWarning`. */
const GENERAL_WAY: Record<string, (onWarning: OnWarning) => Promise<unknown>> = {
  async MILLRACE_GAP(onWarning) {
    const queue = await filled({ onWarning, ephemeral: true, limits: { maxLength: 2, whenFull: 'dropOldest' } })
    await queue.enqueue('c')
    await consume(queue.source({ until: 'empty' }), () => {})
  },
  MILLRACE_VALUE_UNUSED: (onWarning) =>
    working(
      onWarning,
      (run) => run.sleep('rest', 100),
      (flow) => flow.post('r', 'vote', 'yes'),
    ),
  async MILLRACE_NO_LOGS(onWarning) {
    const messages = [{ id: 'a', receipt: 1, bytes: Buffer.from('1') }]
    const broker = { receive: () => messages.splice(0), ack() {}, release() {}, extend() {} }
    await consume(brokerSource('b', broker, { onWarning, until: 'empty' }), ({ log }) => log('done'))
  },
}

async function warningsOf(play: (onWarning: OnWarning, helpers: MarbleHelpers) => Promise<unknown>): Promise<string[]> {
  const heard = new Set<string>()
  await marbles(async (helpers) => void (await play(({ code }) => heard.add(code), helpers)), { maxFrames: 10_000 })
  return [...heard]
}

describe('the table of warnings', () => {
  it('has each code that the source sends, and no other, in the order of the alphabet', () => {
    const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    const sent = files
      .filter((file) => file.endsWith('.ts') && file !== TABLE && !file.startsWith('cli'))
      .flatMap((file) => read(file).match(/(?<=')MILLRACE_\w+(?=')/g) ?? [])
    expect(codes).toEqual([...new Set(sent)].sort())
  })

  it('names only ways that are tested here', () => {
    const withOwnWay = rows.filter(({ way }) => way && way !== '`ignoreWarnings`.').map(({ code }) => code)
    expect(withOwnWay).toEqual(Object.keys(OWN_WAYS))
  })
})

it.each(Object.entries(OWN_WAYS))('%s does not come if the program says that it is intended', async (code, scene) => {
  expect(await warningsOf((onWarning, helpers) => scene(onWarning, false, helpers))).toEqual([code])
  expect(await warningsOf((onWarning, helpers) => scene(onWarning, true, helpers))).toEqual([])
})

describe('ignoreWarnings', () => {
  it.each(Object.entries(GENERAL_WAY))('drops %s, and only if it is named', async (code, scene) => {
    const others = codes.filter((each) => each !== code)
    expect(await warningsOf((onWarning) => scene(ignoreWarnings(others, onWarning)))).toEqual([code])
    expect(await warningsOf((onWarning) => scene(ignoreWarnings([code], onWarning)))).toEqual([])
  })

  it('takes each code of the table, and that of a driver', () => {
    const all = [...codes, 'ACME_SLOW_DISK']
    const onOthers = vi.fn()
    for (const code of all) ignoreWarnings([code], onOthers)({ code } as MillraceWarning)
    expect(onOthers).not.toHaveBeenCalled()
  })

  it('passes the other warnings to the process by default', async () => {
    const warnings = recordWarnings()
    await failing(1)(ignoreWarnings(['MILLRACE_GAP']), false)
    expect(warnings()).toEqual([expect.stringMatching(/^MILLRACE_DEAD_LETTER: /)])
  })

  it('refuses one code in place of an array', () => {
    expect(() => ignoreWarnings('MILLRACE_GAP' as never)).toThrow(/ignoreWarnings.codes must be an array of codes/)
  })
})

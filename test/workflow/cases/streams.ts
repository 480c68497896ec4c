import { type DoContext, type RunEvent, Workflow } from 'millrace/workflow'
import { firstValueFrom, toArray } from 'rxjs'
import { expect } from 'vitest'
import { gate } from '../../support/wait.ts'
import { all, type Case, untilStep } from '../../support/workflow/world.ts'

const brief = ({ number: _, at: __, ...details }: RunEvent) => Object.values(details).join(' ')

export const streams: Record<string, Case> = {
  async 'a reader gets values while their closure works, and a late reader gets the same'({ flow }) {
    const seen = gate()
    const talk = async ({ emit, attempt }: DoContext) => {
      emit('hello')
      if (attempt === 1) throw new Error('cut')
      await seen.promise
      emit('world')
    }
    const agent = flow((run) => run.do('talk', talk, { retry: { baseMs: 1 } }))
    await agent.start(null, { id: 'r' })
    const events: RunEvent[] = []
    for await (const event of agent.watch('r')) if (events.push(event) === 4) seen.open()
    expect(events.map(brief)).toEqual([
      'step-began talk',
      'value talk 1 hello',
      'attempt-ended talk 1 Error: cut',
      'value talk 2 hello',
      'value talk 2 world',
      'step-ended talk done',
      'run-ended done',
    ])
    expect(await firstValueFrom(agent.watch('r').pipe(toArray()))).toEqual(events)
    for (const [at, { number }] of events.entries())
      expect(await all(agent.watch('r', { after: number }))).toEqual(events.slice(at + 1))
  },

  async 'a stream goes on through a restart'({ flow }) {
    const counter = flow<number, void>(async (run, n) => {
      await run.do('count', ({ emit }) => emit(n))
      if (n === 0) return run.restart(1)
    })
    await counter.start(0, { id: 'r' })
    const events = (await all(counter.watch('r'))).filter(({ type }) => !type.startsWith('step'))
    expect(events.map(brief)).toEqual(['value count 1 0', 'run-restarted', 'value count 1 1', 'run-ended done'])
  },

  async 'a stream ends at an unsubscribe, an abort and a close, and is empty without a run'({ flow, backend }) {
    const reader = new Workflow(flow((run) => run.waitFor('never')).name, { backend })
    const leaving = new AbortController()
    await reader.start(null, { id: 'r' })
    const ends = [{ signal: leaving.signal }, {}].map((options) =>
      all(reader.watch('r', options)).catch(({ name }) => name),
    )
    await untilStep(reader, 'never')
    expect([brief(await firstValueFrom(reader.watch('r'))), await all(reader.watch('other'))]).toEqual([
      'step-began never',
      [],
    ])
    leaving.abort()
    await reader.close()
    expect(await Promise.all(ends)).toEqual(['AbortError', 'ClosedError'])
  },

  async 'a value that cannot be stored fails its step, and the error names the run'({ play }) {
    const { reason } = await play((run) => run.do('talk', ({ emit }) => emit(1n)))
    expect(reason).toContain('RunError: step "talk" of run "r" cannot emit a value')
  },
}

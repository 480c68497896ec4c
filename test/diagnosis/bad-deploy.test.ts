/** Runs that wait for the fix of a bug are in no outage, and no advice says so. */
import { Outage } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { aroundEach, describe, expect, it } from 'vitest'
import { adviseOnRun } from '../../src/diagnosis/run-advice.ts'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { on } from '../support/workflow/world.ts'

aroundEach(onFakeClock)

const ERRORS = {
  bug: () => new TypeError("Cannot read properties of undefined (reading 'ship')"),
  fetch: () => new TypeError('fetch failed'),
  down: () => new Outage('no database'),
}
const OF_OUTAGE = /outage|service/i

/** Each run fails with the error of its input. Resolves to all that an operator reads after a minute. */
async function deploy(world, place: string, inputs: readonly string[]) {
  const warnings: string[] = []
  const loud = { onWarning: ({ message }) => void warnings.push(message.replace('outlastOutages', '')) }
  const options = { ...world.quiet, handleSignals: false }
  const ship = (kind) => Promise.reject(ERRORS[kind]())
  const [task, flow] = [world.task(undefined, loud), world.flow(undefined, loud)]
  void task.runWorker(({ payload }) => ship(payload), options)
  void flow.runWorker(async (run, kind) => {
    run.undo('refund', () => {})
    await (place === 'closure' ? run.do('ship', () => ship(kind)) : run.step('ship', task, kind))
  }, options)
  for (const [id, kind] of inputs.entries()) await flow.start(kind, { id: `r${id}` })
  await pass(60_000)
  const findings = [...(await diagnoseWorkflow(world.backend, flow.name)), ...(await task.diagnose())]
  const [{ advice }] = (await adviseOnRun(world.backend, flow.name, 'r0')).waits
  return {
    flow,
    warnings: warnings.join(' '),
    findings: findings.map(({ sentence, remedy }) => `${sentence} ${remedy.text}`),
    advice: [advice.reason, ...advice.notes, advice.remedy.text].join(' '),
  }
}

describe.each(['closure', 'task'])('in a %s', (place) => {
  it('a TypeError asks for a fix or a rollback', () =>
    on(memoryBackend(), async (world) => {
      const { warnings, findings, advice } = await deploy(world, place, ['bug', 'bug', 'bug'])
      for (const text of [findings.join(' '), advice]) expect(text).toContain('Deploy a fix, or roll back.')
      expect(warnings).toContain('waits for a bug to be fixed')
      expect([warnings, ...findings, advice].join(' ')).not.toMatch(OF_OUTAGE)
    }))

  it("fetch's TypeError asks for the service", () =>
    on(memoryBackend(), async (world) => {
      const { findings, advice } = await deploy(world, place, ['fetch', 'fetch', 'fetch'])
      for (const text of [findings.join(' '), advice]) expect(text).toContain('Bring the service back')
    }))
})

it('a bug beside an outage gets a finding of its own, and the status tells the two apart', () =>
  on(memoryBackend(), async (world) => {
    const { flow, findings } = await deploy(world, 'closure', ['bug', 'down', 'bug', 'down', 'down'])
    expect(findings).toEqual([
      expect.stringMatching(/^2 runs wait for a fix\..*TypeError/),
      expect.stringMatching(/^3 runs wait out an outage\..*no database/),
    ])
    expect((await flow.status('r0')).outage.isBug).toBe(true)
    expect((await flow.status('r1')).outage).not.toHaveProperty('isBug')
  }))

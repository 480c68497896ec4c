/** Harm that no failure shows has a warning, and a refusal names what the user has written. */
import { oneAtATime, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { hang, type Plan, refuse, withDeployment } from '../../support/diagnosis/deployment.ts'
import { upTo, wait } from '../../support/pipelines.ts'

async function warningsOf(plan: Partial<Plan>, deploys: number): Promise<string[]> {
  const kinds: string[] = []
  const settings = { perKey: {}, ...plan.settings, onWarning: ({ kind }) => kinds.push(kind) }
  await withDeployment({ sink: 'runWorker', traffic: {}, ...plan, settings }, async (deployment) => {
    for (const _ of upTo(deploys)) await wait(50_000).then(() => deployment.deploy({}))
  })
  return kinds
}

it.each([
  [{}, true],
  [{ concurrency: 1 }, false],
])('with the perKey %j, oneAtATime warns that an outage has changed the order: %s', async (perKey, isWarned) => {
  let calls = 0
  const call = () => (++calls <= 2 ? refuse() : wait(200))
  const plan = { backlog: { acme: 40 }, upstream: () => [oneAtATime()], settings: { perKey }, call }
  expect((await warningsOf(plan, 1)).includes('MILLRACE_ERROR:overtaken-in-store')).toBe(isWarned)
})

it.each([
  ['a job that three deploys have restarted', 3, hang, ['MILLRACE_STALLED:long-job']],
  ['no job that one deploy has restarted', 1, hang, []],
  ['no job that stores its progress', 3, (each) => Promise.all([each.advance(each.deliveryCount), hang(each)]), []],
])('a worker warns of %s', async (_, deploys, call, kinds) => {
  expect(await warningsOf({ backlog: { acme: 1 }, call }, deploys)).toEqual(kinds)
})

it('a refusal names the option that a backend lacks, and keeps the name of the feature', () => {
  const backend = memoryBackend()
  Object.defineProperty(backend, 'features', { value: { ...backend.features, claimLimits: false } })
  expect(() => new Queue('jobs', { backend, perKey: {} })).toThrow(
    expect.objectContaining({ message: 'the memory backend does not support perKey', feature: 'claimLimits' }),
  )
})

it('a refusal of outlastOutages names all its forms', async () => {
  const working = new Queue('jobs', { backend: memoryBackend() }).runWorker(() => {}, { outlastOutages: 'false' })
  await expect(working).rejects.toThrow('must be true, false or an object')
})

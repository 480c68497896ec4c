import { Topic } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { CEILINGS } from '../../src/contract/settings/ceilings.ts'
import { STORES } from '../support/differential/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

// SQLite and PostgreSQL share the rule with memory, but count all groups for each new one. So a lower ceiling tests their count.
it.each([
  ['memory', 10_000],
  ['sqlite', 300],
  ['postgres', 100],
  ['redis', 10_000],
] as const)('a topic on %s takes %d groups, and no more', async (name, maximum) => {
  const ceilings = { ...CEILINGS }
  if (maximum < CEILINGS.maxGroups) Object.assign(CEILINGS, { maxGroups: maximum })
  onTestFinished(() => void Object.assign(CEILINGS, ceilings))
  const store = await STORES[name]()
  onTestFinished(async () => void (await store.stop()))
  const topic = new Topic('news', { backend: store.client() })
  onTestFinished(async () => void (await topic.close()))
  for (const hundred of range(maximum / 100))
    await Promise.all(range(100).map(async (one) => (await topic.group(`${hundred}-${one}`)).close()))
  await expect(topic.group('one more')).rejects.toMatchObject({ limit: 'maxGroups', maximum })
  await topic.publish('headline')
  expect(await (await topic.group('0-0')).tryTake()).toBe('headline')
  await topic.removeGroup('0-1')
  await topic.group('another')
  expect(await topic.groups()).toHaveLength(maximum)
})

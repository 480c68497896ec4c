import { Topic } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { CEILINGS } from '../../src/contract/ceilings.js'
import { range } from '../../src/testing/conformance/wait.js'
import { STORES } from '../support/differential/stores.js'
import { ignoreStalls } from '../support/steady-clock.js'

ignoreStalls()

// SQLite and PostgreSQL share the rule with memory, but count all groups for each new one. So a lower ceiling tests their count.
// Their new groups also take turns at the topic's lock, while the time limit of each call runs. So only a few begin at once.
it.each([
  ['memory', 10_000, 100],
  ['sqlite', 300, 4],
  ['postgres', 100, 4],
  ['redis', 10_000, 100],
] as const)('a topic on %s takes %d groups, and no more', async (name, maximum, atOnce) => {
  const ceilings = { ...CEILINGS }
  if (maximum < CEILINGS.maxGroups) Object.assign(CEILINGS, { maxGroups: maximum })
  onTestFinished(() => void Object.assign(CEILINGS, ceilings))
  const store = await STORES[name]()
  onTestFinished(async () => void (await store.stop()))
  const topic = new Topic('news', { backend: store.client() })
  onTestFinished(async () => void (await topic.close()))
  for (const wave of range(maximum / atOnce))
    await Promise.all(range(atOnce).map(async (one) => (await topic.group(`${wave}-${one}`)).close()))
  await expect(topic.group('one more')).rejects.toMatchObject({ limit: 'maxGroups', maximum })
  await topic.publish('headline')
  expect(await (await topic.group('0-0')).tryTake()).toBe('headline')
  await topic.removeGroup('0-1')
  await topic.group('another')
  expect(await topic.groups()).toHaveLength(maximum)
})

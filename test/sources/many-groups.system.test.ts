import { Topic } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../src/testing/conformance/wait.js'
import { STORES } from '../support/course/stores.js'
import { sampleOf } from '../support/whole.js'

it.each(sampleOf(['memory', 'sqlite', 'redis'] as const, 3))(
  'a topic on %s takes 10 000 groups, and no more',
  async (name) => {
    const store = await STORES[name]()
    onTestFinished(async () => void (await store.stop()))
    const topic = new Topic('news', { backend: store.client() })
    onTestFinished(async () => void (await topic.close()))
    for (const hundred of range(100))
      await Promise.all(range(100).map(async (one) => (await topic.group(`${hundred}-${one}`)).close()))
    await expect(topic.group('one more')).rejects.toMatchObject({ limit: 'maxGroups', maximum: 10_000 })
    await topic.publish('headline')
    expect(await (await topic.group('0-0')).tryTake()).toBe('headline')
    await topic.removeGroup('0-1')
    await topic.group('another')
    expect(await topic.groups()).toHaveLength(10_000)
  },
)

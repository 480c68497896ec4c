/** The upgrades that take long: several at once, one for each point of an interruption, and one on a cluster. */
import { Cluster } from 'ioredis'
import { redisBackend } from 'millrace/redis'
import { planUpgrade, upgrade } from 'millrace/upgrade'
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectEveryKind, REFUSED, settingsOf } from '../../../support/releases/stores/expectations.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { startCluster } from '../../../support/servers/redis-cluster.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { written } = await startStores()

describe.each(KINDS)('an upgrade on %s', (kind) => {
  it('may run in several processes at once', async () => {
    const store = await written('6f59bc4', kind)
    await Promise.all([1, 2, 3].map(() => upgrade(store.backend())))
    await expectEveryKind(store.backend(), { keepsClaims: kind === 'sqlite' })
  })
})

describe.each(['redis', 'etcd'] as const)('on %s', (kind) => {
  it('an upgrade that stops after any step leaves the queue refused, and the next one finishes it', async () => {
    for (let steps = 1; ; steps += 1) {
      const store = await written('6f59bc4', kind)
      const backend = store.backend()
      const stop = new AbortController()
      let left = steps
      const onProgress = ({ queue }) => queue === 'kinds' && --left === 0 && stop.abort()
      const isDone = await upgrade(backend, { signal: stop.signal, onProgress }).catch(() => false)
      if (isDone) return expect(steps).toBeGreaterThan(3)
      const isUnfinished = (await planUpgrade(backend))?.queues.some(({ name }) => name === 'kinds')
      if (isUnfinished) await expect(settingsOf(backend, 'kinds')).rejects.toMatchObject(REFUSED)
      await upgrade(backend)
      await expectEveryKind(backend, { keepsClaims: false })
    }
  })
})

it('upgrades the queues of a Redis Cluster under a hashTag and a keyPrefix', async () => {
  const cluster = await startCluster()
  const client = new Cluster([...cluster.nodes], { keyPrefix: 'app:' })
  const backend = redisBackend(client, { hashTag: 'shop' })
  onTestFinished(async () => {
    await backend.close()
    client.disconnect()
    await cluster.stop()
  })
  const lines = (await (await written('6f59bc4', 'redis')).dump()).trim().split('\n')
  for (const [command, key, ...args] of lines.map((line) => JSON.parse(line))) {
    const tagged = key.replace(/\{(.*?)\}/, '{shop}:$1')
    await client.call(command, ...[tagged, ...args].map((each) => Buffer.from(each, 'latin1')))
  }
  await upgrade(backend)
  await expectEveryKind(backend, { keepsClaims: false })
})

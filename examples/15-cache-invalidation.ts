/** Four processes cache prices. One publish removes a stale price from all four caches. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { consume, type MillraceWarning, Topic } from 'millrace'
import { redisBackend } from 'millrace/redis'

const backend = redisBackend(process.env['REDIS_URL'] ?? 'redis://127.0.0.1:6379')
// This program deals with a gap itself, so it prints only the other warnings.
const onWarning = (warning: MillraceWarning) => warning.code === 'MILLRACE_GAP' || process.emitWarning(warning)
await using stale = new Topic<string>('stale-prices', { backend, ephemeral: true, onWarning })

if (process.send) {
  // Join before the cache fills. Otherwise this process could miss a change in between.
  const source = (await stale.group(crypto.randomUUID())).source()
  const cache = new Map(Object.entries({ tea: 3, coffee: 4 }))
  const report = () => process.send?.([...cache.keys()].join('+') || 'empty')
  source.events.subscribe(({ type }) => {
    if (type === 'gap') cache.clear() // Messages were lost, so any price may be stale.
    if (type === 'gap' || type === 'settled') report()
  })
  process.once('disconnect', () => void source.stop())
  report()
  await consume(source, ({ payload }) => cache.delete(payload))
} else {
  const servers = Array.from({ length: 4 }, () => fork(import.meta.filename))
  const readCaches = () => Promise.all(servers.map(async (server) => (await once(server, 'message'))[0]))
  const printCaches = async () => console.log(...(await readCaches()))
  await printCaches()
  await Promise.all([printCaches(), stale.publish('tea')])
  // Redis loses the groups, as in a restart.
  const groups = await stale.groups()
  await Promise.all([printCaches(), ...groups.map((group) => stale.removeGroup(group))])
  for (const server of servers) server.disconnect()
}

// Prints:
// tea+coffee tea+coffee tea+coffee tea+coffee
// coffee coffee coffee coffee
// empty empty empty empty

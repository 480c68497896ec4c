import { Cluster } from 'ioredis'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { expect, it } from 'vitest'

const cluster = (...nodes: ConstructorParameters<typeof Cluster>[0]) => new Cluster(nodes, { lazyConnect: true })

it.each([
  ['a URL of Redis', () => redisBackend('redis://ada:secret@cache:6380'), 'cache', 6380],
  ['a socket of Redis', () => redisBackend({ path: '/run/cache.sock' }), '/run/cache.sock', undefined],
  ['sentinels', () => redisBackend({ sentinels: [{ host: 'watch', port: 26380 }], name: 'main' }), 'watch', 26380],
  ['a cluster', () => redisBackend(cluster({ host: 'one', port: 7000 }, { host: 'two' })), 'one', 7000],
  ['a cluster of URLs', () => redisBackend(cluster('redis://:secret@one:7000')), 'one', 7000],
  ['a URL of PostgreSQL', () => postgresBackend('postgresql://ada:secret@db:6432/shop'), 'db', 6432],
  ['a URL of etcd', () => etcdBackend('etcd://ada:secret@one,two/jobs'), 'one', 2379],
  ['an IPv6 host of etcd', () => etcdBackend({ hosts: 'https://[::1]:443' }), '::1', 443],
])('a backend names its first server without connecting, and no password: %s', (_, make, address, port) => {
  expect(make().server).toEqual({ address, port })
})

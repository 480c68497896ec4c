/** Docker's `--env-file` leaves a comment in the value of a variable. */
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { expect, it } from 'vitest'

it.each([
  ['postgres://shop:pw@h/shop # production', postgresBackend],
  ['postgres://h #production', postgresBackend],
  ['postgres://h/shop?sslmode=disable\t# ask ops@example.com', postgresBackend],
  ['redis://:pw@h/0 # production', redisBackend],
  ['redis://h # ask ops@example.com', redisBackend],
  ['etcd://h # production', etcdBackend],
])('the error for %j names the comment', (url, backendOf) => {
  expect(() => backendOf(url)).toThrow(/ends in a comment/)
})

it('a # outside the password of PostgreSQL is not blamed on the password', () => {
  expect(() => postgresBackend('postgres://shop:pw@h/shop#1')).toThrow(/has a # behind its host/)
  expect(() => postgresBackend('postgres://shop:p #w@h/shop')).toThrow(/password with/)
})

it('a URL that has worked with its comment still does', () => {
  expect(redisBackend('redis://h:6379 # production').server).toEqual({ address: 'h', port: 6379 })
})

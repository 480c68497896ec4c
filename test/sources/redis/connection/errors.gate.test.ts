/** Which refusals of a server last, and which pass. A wrong target fails at once. */
import { Cluster } from 'ioredis'
import { Cluster as Cluster5, Redis as Redis5 } from 'ioredis5'
import { BackendError, BackendUnavailableError } from 'millrace'
import type { RedisTarget } from 'millrace/redis'
import { describe, expect, it } from 'vitest'
import { asBackendError } from '../../../../src/sources/redis/errors.ts'
import { backendOn, Client, failureOf, freshServer } from '../../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

describe('the first call fails with a final error that names the cause', () => {
  type Case = readonly [string, string, (at: { host: string; port: number }) => RedisTarget]
  const lazy = { lazyConnect: true }
  const wrong = { username: 'u', password: 'wrong' }
  const CASES: readonly Case[] = [
    ['a database that does not exist', 'DB index', (at) => ({ ...at, db: 99 })],
    ['a wrong password for a cluster', 'WRONGPASS', (at) => new Cluster([at], { ...lazy, redisOptions: wrong })],
    ['a single server as a cluster', 'cluster support disabled', (at) => new Cluster([at], lazy)],
    ['a user who may not run scripts', 'NOPERM', (at) => ({ ...at, username: 'u', password: 'p' })],
    ['a wrong password, on ioredis 5', 'WRONGPASS', (at) => new Redis5({ ...at, ...wrong, ...lazy })],
    ['a database that does not exist, on ioredis 5', 'DB index', (at) => new Redis5({ ...at, db: 99, ...lazy })],
    [
      'a wrong password for a cluster, on ioredis 5',
      'WRONGPASS',
      (at) => new Cluster5([at], { ...lazy, redisOptions: wrong }),
    ],
  ]

  it.each(CASES)('for %s', async (_, words, target) => {
    const server = await freshServer()
    await server.command('ACL', 'SETUSER', 'u', 'on', '>p', '~*', '&*', '+@all', '-@scripting')
    const client = new Client(backendOn(target({ host: '127.0.0.1', port: server.port })))
    const error = await failureOf(() => client.enqueue('a'))
    expect(error).toBeInstanceOf(BackendError)
    expect(error.message).toContain(words)
    expect(await server.command('DBSIZE')).toBe(0)
  })
})

describe('the words of a server', () => {
  const IN_SCRIPT = ' script: 4b5e, on @user_script:1.'
  const errorFor = (words: string) =>
    asBackendError(Object.assign(new Error(words), { name: 'ReplyError' }), 'it', true)

  it.each([
    'ERR max number of clients + cluster connections reached',
    'REDIRECT 127.0.0.1:6380',
    'DENIED Redis is running in protected mode because protected mode is enabled',
    'NEWCODE of a later version',
    `ERR Script attempted to execute a command while the cluster is down${IN_SCRIPT}`,
    `ERR Script attempted to access a non local key in a cluster node${IN_SCRIPT}`,
    `ERR Can not execute the command on a stale replica${IN_SCRIPT}`,
    `ERR Script killed by user with SCRIPT KILL...${IN_SCRIPT}`,
  ])('pass: %s', (words) => {
    expect(errorFor(words)).toBeInstanceOf(BackendUnavailableError)
  })

  it.each([
    `OOM command not allowed when used memory > 'maxmemory'.${IN_SCRIPT}`,
    `ERR ACL failure in script: User u has no permissions to run the 'zadd' command${IN_SCRIPT}`,
    'NOPERM No permissions to access a key',
    "NOPERM User u has no permissions to run the 'scan' command",
    "ERR unknown command 'evalsha', with args beginning with: ",
    "CROSSSLOT Keys in request don't hash to the same slot",
    'ERR Protocol error: invalid bulk length',
  ])('last: %s', (words) => {
    expect(errorFor(words)).toBeInstanceOf(BackendError)
  })
})

import { Redis, type RedisOptions } from 'ioredis'
import { type Backend, Queue, type QueueOptions } from 'millrace'
import { type RedisBackendOptions, type RedisTarget, redisBackend } from 'millrace/redis'
import { expect, onTestFinished } from 'vitest'
import type { Claim, NewMessage, SettleCommand, SettleState } from '../../../../src/contract/driver/driver.ts'
import { addressOf } from '../../../../src/sources/redis/address/address.ts'
import { RedisBackend } from '../../../../src/sources/redis/backend.ts'
import { targetOf } from '../../../../src/sources/redis/connection/target.ts'
import { DriverClient } from '../../driver-client.ts'
import { HandClock } from '../../hand-clock.ts'
import { type RedisServer, type RedisServerOptions, startRedis } from '../../servers/redis-server.ts'
import { skip } from '../../steady-time.ts'
import { tick, until } from '../../wait.ts'
import { message } from '../memory/harness.ts'

/** Starts a server for one test. It is stopped when the test ends. */
export async function freshServer(options: RedisServerOptions = {}): Promise<RedisServer> {
  const server = await startRedis(options)
  onTestFinished(() => server.stop())
  return server
}

/** Makes a backend with its own connection, as another process would. It is closed when the test ends. */
export function backendOn(target: RedisTarget, options: RedisBackendOptions = {}): Backend {
  const backend = redisBackend(target, options)
  onTestFinished(async () => backend.close())
  return backend
}

/** Makes a backend whose connections time out only when the test advances the clock. The engine keeps its real time. */
export function backendByHand(target: RedisTarget): { readonly backend: RedisBackend; readonly clock: HandClock } {
  const clock = new HandClock()
  const backend = new RedisBackend(targetOf(addressOf(target), clock), undefined, {})
  onTestFinished(async () => {
    const closing = watched(backend.close())
    await until('the backend has closed', () => {
      // A close waits a moment for replies, which the test may hold back.
      clock.advance(500)
      return closing.isSettled
    })
  })
  return { backend, clock }
}

/** Shows whether a promise has settled, and gives its value or its error. */
export function watched<T>(promise: PromiseLike<T> | T): { isSettled: boolean; readonly result: Promise<T | Error> } {
  const result = Promise.resolve(promise).catch((error: Error) => error)
  const state = { isSettled: false, result }
  void result.then(() => (state.isSettled = true))
  return state
}

/** Checks that a call settles after exactly so many milliseconds of the clock. Returns its value or its error. */
export async function settledAfter<T>(clock: HandClock, ms: number, call: PromiseLike<T>): Promise<T | Error> {
  const state = watched(call)
  await tick()
  clock.advance(ms - 1)
  await tick()
  expect(state.isSettled).toBe(false)
  clock.advance(1)
  return state.result
}

/** Reads the clock of the server. */
export async function timeOf(redis: Redis): Promise<number> {
  const [seconds, micros] = await redis.time()
  return Number(seconds) * 1_000 + Number(micros) / 1_000
}

/** Waits until the clock of the server has moved on by more than `ms`. The script knows no other clock. */
export async function untilLater(redis: Redis, ms: number): Promise<void> {
  // The script rounds instants up.
  const at = (await timeOf(redis)) + ms + 1
  await until(`the server is ${ms} ms further`, async () => (await timeOf(redis)) > at)
}

/** The script tidies a queue once a second, in whichever call comes next. A test that counts commands must keep that work out. */
export async function stopTidying(redis: Redis, queue: string): Promise<void> {
  const key = `millrace:{${queue}}:queue`
  const state = (await redis.hgetBuffer(key, 'state')) as Buffer
  // `TIDY_AT` is the last counter.
  state.writeDoubleLE(Number.MAX_SAFE_INTEGER, state.length - 8)
  await redis.hset(key, 'state', state)
}

/** Sets the end of each lease of a queue to 0. The next sweep returns their messages. */
export async function endLeases(server: RedisServer, queue: string): Promise<void> {
  const key = `millrace:{${queue}}:claimed`
  await server.command('ZUNIONSTORE', key, 1, key, 'WEIGHTS', 0)
}

/** Lets steady time pass in steps. After each step the server answers, so that no connection seems silent. */
export async function skipBeside(server: RedisServer, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 250) {
    skip(250)
    await server.command('PING')
  }
}

/** Connects a client that reads keys. It is closed when the test ends. */
export function inspect(server: RedisServer, options: RedisOptions = {}): Redis {
  const redis = new Redis(server.url, options)
  // The commands reject with the same error.
  redis.on('error', () => {})
  onTestFinished(() => redis.disconnect())
  return redis
}

let names = 0

/** Returns a name that no other queue of this file has. */
function freshName(): string {
  names += 1
  return `q${names}`
}

/** Makes a queue. It is closed when the test ends. */
export function queueOn<T = string>(
  backend: Backend,
  options: Partial<QueueOptions<T>> = {},
  name = freshName(),
): Queue<T> {
  const queue = new Queue<T>(name, { backend, ...options })
  onTestFinished(async () => {
    await queue.close({ graceMs: 0 })
  })
  return queue
}

/** Reads the names of all keys, in order. */
export async function allKeys(redis: Redis): Promise<string[]> {
  return (await redis.keys('*')).toSorted()
}

/** A driver whose methods fill in tokens and defaults. Default: on a queue with a new name. */
export class Client extends DriverClient {
  readonly name: string

  constructor(backend: Backend, name = freshName()) {
    super(backend, name)
    this.name = name
  }

  /** Enqueues messages with defaults. A string is the id, and as JSON the payload, so that a queue can decode it. */
  async enqueue(...messages: (string | Partial<NewMessage>)[]) {
    const batch = messages.map((each) => {
      const { id = 'm', ...more } = typeof each === 'string' ? { id: each } : each
      return message({ id, bytes: Buffer.from(JSON.stringify(id)), ...more })
    })
    return this.driver.enqueue(batch, this.token())
  }

  async settle(...commands: SettleCommand[]): Promise<SettleState[]> {
    return (await this.driver.settle(commands, this.token())).map(({ state }) => state)
  }

  async ack(...claims: readonly Pick<Claim, 'id' | 'token'>[]): Promise<SettleState[]> {
    return this.settle(...claims.map(({ id, token }) => ({ kind: 'ack', id, token }) as const))
  }

  async deadLetter(...claims: readonly Pick<Claim, 'id' | 'token'>[]): Promise<SettleState[]> {
    return this.settle(...claims.map(({ id, token }) => ({ kind: 'dead-letter', id, token, reason: 'bad' }) as const))
  }

  /** Claims and acks all ready messages. Returns their ids in order. */
  async drain(step = 100): Promise<string[]> {
    const ids: string[] = []
    for (let claims = await this.claim(step); claims.length > 0; claims = await this.claim(step)) {
      ids.push(...claims.map(({ id }) => id))
      await this.ack(...claims)
    }
    return ids
  }

  /** Finds the queue empty, calls `enqueue`, and waits for the hint. A consumer would also find the message by its poll. */
  async expectHintAfter(enqueue: () => Promise<unknown>): Promise<void> {
    const kinds = new Set<string>()
    const subscription = this.driver.arrivals().subscribe(({ kind }) => kinds.add(kind))
    onTestFinished(() => subscription.unsubscribe())
    await until('it listens', () => kinds.has('up'))
    expect(await this.claim()).toEqual([])
    await enqueue()
    await until('the hint has come', () => kinds.has('ready'))
  }

  /** Sweeps the queue, and then calls `look`. For polling. */
  async swept<T>(look: () => PromiseLike<T>): Promise<T> {
    await this.driver.sweep(10)
    return look()
  }

  async statsAfterSweep() {
    return this.swept(() => this.driver.stats())
  }
}

/** Returns the error of a call. Throws if the call succeeds. */
export async function failureOf(act: () => unknown): Promise<Error> {
  try {
    await act()
  } catch (error) {
    return error as Error
  }
  throw new Error('the call succeeded')
}

import { once } from 'node:events'
import { get } from 'node:http'
import { type Backend, BackendUnavailableError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type ServeOptions, serveStore } from '../../src/cli/serve.ts'
import { watchMemory } from '../support/http/monitor/rig.ts'
import { gate, tick } from '../support/wait.ts'

beforeEach(() => void vi.stubEnv('MILLRACE_KEY', undefined))
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

async function started(options: Partial<ServeOptions> = {}, backend: Backend = memoryBackend()) {
  const printed = gate<string>()
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => !void printed.open(String(text)))
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const interrupt = new AbortController()
  const ended = serveStore(backend, { host: '127.0.0.1', port: 0, ...options }, interrupt.signal)
  onTestFinished(async () => {
    interrupt.abort()
    await ended.catch(() => {})
  })
  const line = String(await Promise.race([printed.promise, ended]))
  const { origin, port, hash } = new URL(line)
  const statusOf = async (path: string, key?: string, method = 'GET') =>
    (await fetch(origin + path, { method, headers: key ? { authorization: `Bearer ${key}` } : {} })).status
  return { line, origin, port: Number(port), key: hash.slice('#key='.length), errors, statusOf }
}

it('prints its address with a new key, and shows only the page without it', async () => {
  const { line, key, statusOf, errors } = await started()
  expect(line).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/#key=[\w-]{32}\n$/)
  expect((await started()).key).not.toBe(key)
  expect(await statusOf('/')).toBe(200)
  for (const path of ['/about', '/queues', '/metrics']) {
    const keys = [undefined, key.slice(1), `${key}x`, key]
    expect(await Promise.all(keys.map((each) => statusOf(path, each)))).toEqual([403, 403, 403, 200])
  }
  expect(errors).not.toHaveBeenCalled()
})

it.each([
  [{}, 'this server needs its key'],
  [{ authorization: 'Bearer open-sesame' }, 'the key is wrong'],
])('says how to send the key to a request with the headers %j', async (headers, cause) => {
  const response = await fetch(`${(await started()).origin}/queues`, { headers })
  expect([response.status, await response.json()]).toEqual([
    403,
    { code: 'ERR_MILLRACE_FORBIDDEN', message: `${cause}. Send the header Authorization: Bearer KEY` },
  ])
})

it.each(['open-sesame\n', '"open-sesame"\r', "'open-sesame'"])(
  'takes MILLRACE_KEY=%j, and does not print it',
  async (key) => {
    vi.stubEnv('MILLRACE_KEY', key)
    const { line, origin, statusOf } = await started()
    expect(line).toBe(`${origin}/\n`)
    expect(await statusOf('/about', 'open-sesame')).toBe(200)
    expect(await statusOf('/about', key.trim())).toBe(200)
  },
)

it.each([
  ['', 'is empty'],
  ['""', 'is empty'],
  ['sesame', 'must have at least 8 characters'],
  ['open sesame', 'must be ASCII without spaces'],
])('refuses the key %j', async (key, cause) => {
  vi.stubEnv('MILLRACE_KEY', key)
  await expect(started()).rejects.toThrow(`MILLRACE_KEY ${cause}`)
})

it('says that its port is taken', async () => {
  const { port } = await started()
  await expect(started({ port })).rejects.toThrow(`port ${port} is taken. Choose another with --port`)
})

it('warns beyond loopback, and prints an address that a browser opens', async () => {
  const { line, errors } = await started({ host: '0.0.0.0' })
  expect(line).toContain('//127.0.0.1:')
  expect(errors).toHaveBeenCalledWith(expect.stringContaining('other machines can connect'))
})

it('passes its flags on', async () => {
  const { origin, key } = await started({ readOnly: true, hidePayloads: true, allowHost: ['ops.example'] })
  expect(await (await fetch(`${origin}/about?access_token=${key}`)).json()).toMatchObject({
    isReadOnly: true,
    hidesPayloads: true,
  })
  const statusFor = async (host: string) =>
    (await once(get(origin, { headers: { host } }), 'response'))[0].resume().statusCode
  expect([await statusFor('ops.example'), await statusFor('other.example')]).toEqual([200, 403])
})

describe('its store', () => {
  const error = new BackendUnavailableError('no answer from redis://me:sesame@store:6379')

  async function watched() {
    const { store, pass } = watchMemory()
    const backend = faultyBackend(store)
    const server = await started({}, backend)
    const wait = async (seconds: number) => {
      for (let at = 0; at < 2 * seconds; at += 1) await tick().then(() => pass(500))
    }
    return { ...server, backend, wait, lines: () => server.errors.mock.calls.map(([line]) => line) }
  }

  it.each(['fail-request', 'hold-request'] as const)('gets one line for each change: %s', async (kind) => {
    const { backend, key, statusOf, wait, lines } = await watched()
    for (const _ of [1, 2]) {
      await wait(10)
      const outage = backend.inject({ verb: '*', kind, error, times: Infinity })
      for (let requests = 0; requests < 3; requests += 1) await statusOf('/about', key).then(() => wait(10))
      outage.remove()
      outage.release()
    }
    await wait(10)
    const down = expect.stringMatching(/^millrace: \S+Z the store is down: (?!.*sesame).*answer.*\n$/)
    const back = expect.stringMatching(/^millrace: \S+Z the store is back\n$/)
    expect(lines()).toEqual([down, back, down, back])
  })

  it('has no load without a request that has the key', async () => {
    const { backend, key, statusOf, wait, lines } = await watched()
    await statusOf('/about', key)
    await wait(10)
    const before = backend.calls.length
    await Promise.all([statusOf('/about'), statusOf('/')])
    await wait(60)
    expect([backend.calls.length, lines()]).toEqual([before, []])
  })
})

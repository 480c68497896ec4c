import { once } from 'node:events'
import { get } from 'node:http'
import { memoryBackend } from 'millrace/memory'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { type ServeOptions, serveStore } from '../../src/cli/serve.js'
import { gate } from '../support/wait.js'

beforeEach(() => void vi.stubEnv('MILLRACE_KEY', undefined))
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

async function started(options: Partial<ServeOptions> = {}) {
  const printed = gate<string>()
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => !void printed.open(String(text)))
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const interrupt = new AbortController()
  const ended = serveStore(memoryBackend(), { host: '127.0.0.1', port: 0, ...options }, interrupt.signal)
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

it('takes MILLRACE_KEY, and does not print it', async () => {
  vi.stubEnv('MILLRACE_KEY', 'open-sesame\n')
  const { line, origin, statusOf } = await started()
  expect(line).toBe(`${origin}/\n`)
  expect(await statusOf('/about', 'open-sesame')).toBe(200)
})

it.each([
  ['', 'is empty'],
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

/**
 * Opens the backend of a URL, and closes it whatever happens: when the work is done, when it fails, and on Ctrl-C.
 */
import { isUtf8 } from 'node:buffer'
import { existsSync } from 'node:fs'
import { abortable } from 'abort-controller-x'
import { type Backend, type Codec, Queue, type SharedSettings } from '../index.js'
import { etcdBackend } from '../sources/etcd/index.js'
import { redisBackend } from '../sources/redis/index.js'
import { sqliteBackend } from '../sources/sqlite/index.js'
import { printable } from './output.js'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export const URLS = 'sqlite:FILE, redis://HOST:PORT/DB?hashTag=TAG&keyPrefix=PREFIX or etcd://HOST:PORT/PREFIX'

/** Runs `work` on a backend. Prints an error, and then sets the exit code to 1. The signal aborts on Ctrl-C. */
export async function onBackend(
  url: string,
  work: (backend: Backend, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const interrupted = new AbortController()
  for (const name of SIGNALS) process.once(name, () => interrupted.abort(name))
  // The reader of the output has closed the pipe, as `head` does. Node ignores SIGPIPE, so the exit code stays 0.
  process.stdout.on('error', () => interrupted.abort('SIGPIPE'))
  let backend: Backend | undefined
  try {
    backend = backendOf(url)
    // An open driver keeps the connection until the end.
    const driver = backend.open('', { close: () => driver.close() })
    await abortable(interrupted.signal, work(backend, interrupted.signal))
  } catch (error) {
    if (!interrupted.signal.aborted) fail(error)
  }
  await backend?.close()
  // End by the same signal, so that the shell knows the reason.
  if (interrupted.signal.aborted) process.kill(process.pid, interrupted.signal.reason)
}

function fail(error: unknown): void {
  process.stderr.write(`millrace: ${printable(error instanceof Error ? error.message : String(error))}\n`)
  process.exitCode = 1
}

/** Runs `work` on a queue. Throws if the queue does not exist. */
export function onQueue(
  url: string,
  name: string,
  work: (queue: Queue, settings: SharedSettings) => Promise<void>,
): Promise<void> {
  return onBackend(url, async (backend) => {
    const names = await backend.queues()
    if (!names.includes(name)) {
      const others = names.slice(0, 20).join(', ') || 'no queues'
      throw new Error(`there is no queue ${name}. The store has: ${others}`)
    }
    const driver = backend.open(name, { close: () => driver.close() })
    const settings = await driver.settings({})
    await work(new Queue(name, { backend, codec: anyCodec(settings.codec) }), settings)
  })
}

/** A codec with the name that is stored with the queue, because the queue opens with no other. */
function anyCodec(name: string): Codec<unknown> {
  const encode = () => {
    throw new Error('the command stores no payloads')
  }
  return { name, encode, decode: readable }
}

/** Decodes JSON. Other text stays as it is, and other bytes become base64. */
function readable(bytes: Uint8Array): unknown {
  const text = Buffer.from(bytes).toString(isUtf8(bytes) ? 'utf8' : 'base64')
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

function backendOf(url: string): Backend {
  const [, scheme, rest = ''] = /^(\w+):(.*)$/s.exec(url) ?? []
  if (scheme === 'sqlite') return sqliteOf(rest)
  if (scheme === 'redis' || scheme === 'rediss') return redisOf(url)
  if (scheme === 'etcd') return etcdOf(url)
  const forFile = scheme === undefined && !/:\d+$/.test(url) ? `. For a file, write sqlite:${url}` : ''
  throw new Error(`the URL must begin with sqlite:, redis:// or etcd://${forFile}`)
}

function sqliteOf(path: string): Backend {
  // The backend would create the file.
  if (existsSync(path)) return sqliteBackend(path)
  throw new Error(`there is no file ${path}${path.startsWith('//') ? '. Write the path right behind sqlite:' : ''}`)
}

/** `redis://HOST:PORT/DB?hashTag=TAG`, and everything else that ioredis reads in a URL. */
function redisOf(text: string): Backend {
  const url = new URL(text)
  for (const given of url.searchParams.keys()) {
    const meant = ['hashTag', 'keyPrefix'].find((name) => name !== given && name.toLowerCase() === given.toLowerCase())
    if (meant) throw new Error(`the URL has the parameter ${given}. Write ${meant}`)
  }
  const hashTag = url.searchParams.get('hashTag')
  url.searchParams.delete('hashTag')
  return redisBackend(url.href, hashTag === null ? {} : { hashTag })
}

/** `etcd://USER:PASSWORD@HOST:PORT,HOST:PORT/PREFIX` */
function etcdOf(text: string): Backend {
  const [, user, password = '', hosts = '', prefix = ''] =
    /^etcd:\/\/(?:([^:@/]*):([^@/]*)@)?([^/]+)\/?(.*)$/.exec(text) ?? []
  if (hosts.includes('?')) throw new Error('an etcd URL has no parameters. Write etcd://HOST:PORT/PREFIX')
  const auth = user && { auth: { username: decodeURIComponent(user), password: decodeURIComponent(password) } }
  return etcdBackend({ hosts: hosts.split(','), prefix, ...auth })
}

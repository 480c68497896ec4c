import type { Backend } from 'millrace'
import { type RedisBackendOptions, type RedisTarget, redisBackend } from 'millrace/redis'
import { QueueRig } from '../../rig.ts'
import { nameOf, type RespCommand, RespExchange } from '../../servers/resp-exchange.ts'
import { startTcpProxy, type TcpProxy } from '../../servers/tcp-proxy.ts'

const SCRIPTS = ['eval', 'evalsha']

/** Returns whether a command runs a script. */
export function isScript(command: RespCommand): boolean {
  return SCRIPTS.includes(nameOf(command))
}

/** Returns the URL of a server or a proxy. */
export const urlOf = ({ port }: { readonly port: number }) => `redis://127.0.0.1:${port}`

/** A rig that also makes backends. */
export class Rig extends QueueRig {
  backend(target: RedisTarget, options: RedisBackendOptions = {}): Backend {
    return redisBackend(target, options)
  }
}

/** A proxy that can replace the server's replies. */
export interface Liar extends TcpProxy {
  readonly url: string
  /** Replaces the next replies to scripts with this one, in the syntax of RESP. The server still runs the scripts. */
  lie(reply: string, times: number): void
  /** The number of replies that are still to be replaced. */
  readonly left: number
}

export async function startLiar(targetPort: number): Promise<Liar> {
  const lies: string[] = []
  const tap = () => {
    const exchange = new RespExchange<string | undefined>((command) => (isScript(command) ? lies.shift() : undefined))
    return {
      requests: (chunk: Buffer) => exchange.requests(chunk),
      replies: (chunk: Buffer) => {
        const passed: Buffer[] = []
        for (const { bytes, to, isLast } of exchange.replies(chunk)) {
          if (to === undefined) passed.push(bytes)
          else if (isLast) passed.push(Buffer.from(`${to}\r\n`))
        }
        return { passed, cut: false }
      },
    }
  }
  const proxy = await startTcpProxy(targetPort, tap)
  return Object.assign(proxy, {
    url: urlOf(proxy),
    lie: (reply: string, times: number) => void lies.push(...Array.from({ length: times }, () => reply)),
    get left() {
      return lies.length
    },
  })
}

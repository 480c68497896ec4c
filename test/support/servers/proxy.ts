import type { Tap } from './proxied-connection.ts'
import {
  type CommandFilter,
  type ReplyDrop,
  type ReplyDropOptions,
  ReplyDrops,
  type SentCommand,
} from './reply-drops.ts'
import { nameOf, type RespCommand, RespExchange } from './resp-exchange.ts'
import { startTcpProxy, type TcpProxy } from './tcp-proxy.ts'

/** A command of a client. */
export interface SeenCommand {
  /** In lower case. */
  readonly name: string
  /** The name first. */
  readonly args: RespCommand
  /** Counts connections from 1. */
  readonly connection: number
}

/** A proxy that understands the commands of Redis, in RESP2 and RESP3. */
export interface RedisProxy extends TcpProxy {
  readonly url: string
  /** All commands since the start, or since `forget`. */
  readonly commands: readonly SeenCommand[]
  /** Counts the commands, or those that match. */
  count(match?: CommandFilter): number
  forget(): void
  /**
   * Lets the server run a command, and resets the connection instead of passing on its reply. Later replies of a
   * pipeline are lost as well.
   */
  dropReply(options?: ReplyDropOptions): ReplyDrop
}

/**
 * Starts a proxy in front of a Redis server, to lose replies and to count commands besides what a {@link TcpProxy} does.
 *
 * @example
 * const proxy = await startProxy(server.port)
 * const { dropped } = proxy.dropReply({ match: named('evalsha') })
 * await dropped // The script has run, and its caller will not hear of it.
 */
export async function startProxy(targetPort: number): Promise<RedisProxy> {
  const commands: SeenCommand[] = []
  const drops = new ReplyDrops()
  let connections = 0

  const tapFor = () => {
    connections += 1
    const connection = connections
    return tap(drops, (args) => {
      commands.push({ name: nameOf(args), args, connection })
    })
  }

  const proxy = await startTcpProxy(targetPort, tapFor)
  return Object.assign(proxy, {
    url: `redis://127.0.0.1:${proxy.port}`,
    commands,
    count: (match: CommandFilter = () => true) => commands.filter(({ args }) => match(args)).length,
    forget: () => {
      commands.length = 0
    },
    dropReply: (options?: ReplyDropOptions) => drops.add(options),
  })
}

/** Matches commands by name, in upper or lower case. */
export function named(...names: readonly string[]): CommandFilter {
  const wanted = new Set(names.map((name) => name.toLowerCase()))
  return (command) => wanted.has(nameOf(command))
}

/** Follows one connection. */
function tap(drops: ReplyDrops, see: (command: RespCommand) => void): Tap {
  const exchange = new RespExchange<SentCommand>((command) => {
    see(command)
    return drops.send(command)
  })
  let cut = false
  return {
    requests: (chunk) => exchange.requests(chunk),
    replies: (chunk) => {
      const passed: Buffer[] = []
      for (const { bytes, to, isLast } of cut ? [] : exchange.replies(chunk)) {
        if (!drops.concerns(to)) {
          passed.push(bytes)
          continue
        }
        if (!isLast) continue
        drops.finish(to)
        cut = true
        break
      }
      return { passed, cut }
    },
  }
}

import { connect, createServer, type Socket } from 'node:net'
import { reservePort } from './free-ports.ts'
import { type Direction, type LineState, ProxiedConnection, type Tap } from './proxied-connection.ts'

const HOST = '127.0.0.1'
const BOTH: readonly Direction[] = ['requests', 'replies']

/** A network between clients and one local server, which a test can disturb. */
export interface TcpProxy {
  readonly port: number
  /** The number of open connections. */
  readonly connections: number
  /** Delays every chunk by so many milliseconds, and keeps the order. 0 ends the delay. */
  delay(delayMs: number, direction?: Direction): void
  /**
   * Silences the network. The proxy accepts connections, but passes on no data and no hang-up. Both arrive after
   * `resume`, as TCP would repeat them.
   */
  hold(direction?: Direction): void
  resume(direction?: Direction): void
  /** Resets all connections on both sides. Data on its way is lost. */
  resetAll(): void
  /** Refuses new connections, as a closed port does. Open ones stay. */
  refuse(): Promise<void>
  /** Accepts new connections again. */
  accept(): Promise<void>
  /** Resets all connections and closes the port. */
  stop(): Promise<void>
}

/**
 * Starts a proxy in front of a local port. It does not understand the protocol.
 *
 * @param target The port, or a function that chooses it for each connection.
 * @param tapFor Sees what passes through one connection, and may cut it.
 */
export async function startTcpProxy(target: number | (() => number), tapFor?: () => Tap): Promise<TcpProxy> {
  // To refuse connections, the proxy closes its port. No other program may take it meanwhile.
  const { port, release } = await reservePort()
  const open = new Set<ProxiedConnection>()
  const lines: Readonly<Record<Direction, LineState>> = {
    requests: { held: false, delayMs: 0 },
    replies: { held: false, delayMs: 0 },
  }
  const take = (client: Socket) => {
    const server = connect({
      port: typeof target === 'number' ? target : target(),
      host: HOST,
      allowHalfOpen: true,
      noDelay: true,
    })
    const connection = new ProxiedConnection({ client, server, lines, tap: tapFor?.() })
    open.add(connection)
    connection.onClosed(() => open.delete(connection))
  }
  const listener = createServer({ allowHalfOpen: true, noDelay: true }, take)
  const pumpAll = () => {
    for (const connection of open) connection.pump()
  }
  const setHeld = (held: boolean, direction?: Direction) => {
    for (const each of direction ? [direction] : BOTH) lines[each].held = held
    pumpAll()
  }
  const resetAll = () => {
    for (const connection of [...open]) connection.reset()
  }
  const accept = () =>
    new Promise<void>((resolve, reject) => {
      if (listener.listening) return resolve()
      listener.once('error', reject)
      listener.listen(port, HOST, () => {
        listener.off('error', reject)
        resolve()
      })
    })
  // Does not wait for the callback of `close`, which comes when all connections have ended. The port is closed at once.
  const refuse = async () => {
    if (listener.listening) listener.close()
  }
  await accept()
  return {
    port,
    get connections() {
      return open.size
    },
    delay: (delayMs, direction = 'replies') => {
      lines[direction].delayMs = delayMs
    },
    hold: (direction) => setHeld(true, direction),
    resume: (direction) => setHeld(false, direction),
    resetAll,
    refuse,
    accept,
    stop: async () => {
      await refuse()
      resetAll()
      await release()
    },
  }
}

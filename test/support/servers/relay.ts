import { connect, createServer, type Socket } from 'node:net'
import type { Direction } from './proxied-connection.ts'

const HOST = '127.0.0.1'

/** A relay in front of a server. A test can silence single connections. */
export interface Relay {
  readonly port: number
  /** The number of open connections. */
  readonly connections: number
  /** The number of connections so far. */
  readonly made: number
  /** Silences the matching open connections in both directions. New connections work. */
  deafen(fits?: (connection: RelayedConnection) => boolean): number
  /** Holds back one direction of the matching open connections. Returns the function that passes the data on. */
  hold(direction: Direction, fits: (connection: RelayedConnection) => boolean): () => void
  /** Resets the matching open connections. */
  reset(fits?: (connection: RelayedConnection) => boolean): number
  /** The number of working connections that have subscribed to a channel of Redis or PostgreSQL. */
  readonly subscribers: number
  stop(): Promise<void>
}

export interface RelayedConnection {
  readonly number: number
  readonly subscribes: boolean
}

interface Relayed extends RelayedConnection {
  subscribes: boolean
  isDeaf: boolean
  readonly sockets: readonly [Socket, Socket]
}

/** A half-open connection, as after a firewall has forgotten it: neither side notices. */
export async function startRelay(targetPort: number): Promise<Relay> {
  const open = new Set<Relayed>()
  let made = 0
  const listener = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const server = connect({ port: targetPort, host: HOST, noDelay: true })
    made += 1
    const connection: Relayed = { number: made, subscribes: false, isDeaf: false, sockets: [client, server] }
    open.add(connection)
    const pass = (from: Socket, to: Socket) => {
      from.on('data', (chunk) => {
        if (connection.isDeaf) return
        if (from === client && /subscribe|listen "/i.test(chunk.toString('latin1'))) connection.subscribes = true
        to.write(chunk)
      })
      from.on('end', () => !connection.isDeaf && to.end())
      from.on('error', () => to.destroy())
      from.on('close', () => {
        open.delete(connection)
        to.destroy()
      })
    }
    pass(client, server)
    pass(server, client)
  })
  await new Promise<void>((resolve) => listener.listen(0, HOST, resolve))
  const { port } = listener.address() as { port: number }
  const chosen = (fits: (connection: RelayedConnection) => boolean) => [...open].filter(fits)
  return {
    port,
    get connections() {
      return open.size
    },
    get made() {
      return made
    },
    get subscribers() {
      return [...open].filter(({ subscribes, isDeaf }) => subscribes && !isDeaf).length
    },
    deafen: (fits = () => true) => chosen(fits).map((each) => ((each as Relayed).isDeaf = true)).length,
    hold: (direction, fits) => {
      const held = chosen(fits).map(({ sockets }) => sockets[direction === 'requests' ? 0 : 1].pause())
      return () => {
        for (const socket of held) socket.resume()
      }
    },
    reset: (fits = () => true) =>
      chosen(fits).map((each) => (each as Relayed).sockets.map((socket) => socket.resetAndDestroy())).length,
    stop: async () => {
      listener.close()
      for (const { sockets } of open) for (const socket of sockets) socket.destroy()
    },
  }
}

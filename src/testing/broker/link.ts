/**
 * A TCP proxy that `brokerConformance` puts between an adapter and its broker, to simulate a slow network or a hanging
 * connection. It delays the data that the broker sends, and never drops or reorders a byte.
 */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { REAL_CLOCK as clock, sleep } from '../../contract/runtime/clock.ts'
import type { BrokerAddress } from './fixture.ts'

/**
 * The proxy forwards a response in pieces of this size, so that a slow response arrives gradually, as on a real
 * network.
 */
const PIECE_BYTES = 16_384

/** A chunk of at least this size is assumed to carry a message body, and not just a heartbeat. */
export const BODY_BYTES = 4_000

/**
 * Simulates one hanging connection. After a given number of message bodies, the connection that carries the next body
 * stalls until `ended` resolves.
 */
class Hang {
  readonly began = Promise.withResolvers<void>()
  readonly ended = Promise.withResolvers<void>()
  connection: Socket | undefined
  /** True if a message body has passed on another connection since the hang began. */
  hasOthers = false
  #bytesLeft: number

  constructor(afterBodies: number) {
    this.#bytesLeft = afterBodies * BODY_BYTES
  }

  async pass(connection: Socket, chunk: Uint8Array): Promise<void> {
    if (chunk.length < BODY_BYTES) return
    this.#bytesLeft -= chunk.length
    if (this.#bytesLeft > 0) return
    this.connection ??= connection
    this.began.resolve()
    if (this.connection === connection) await this.ended.promise
    else this.hasOthers = true
  }
}

export class Link {
  readonly target: BrokerAddress
  bytesPerMs = Number.POSITIVE_INFINITY
  readonly #server = createServer({ noDelay: true }, (client) => this.#connect(client))
  readonly #sockets = new Set<Socket>()
  #hang: Hang | undefined
  /** When the simulated network will have transmitted all pieces so far. All connections share its bandwidth. */
  #freeAt = 0

  constructor(target: BrokerAddress) {
    this.target = target
  }

  /** Starts the proxy on 127.0.0.1, and resolves to its port. */
  async listen(): Promise<number> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return (this.#server.address() as AddressInfo).port
  }

  hangAfter(bodies: number): Hang {
    this.#hang = new Hang(bodies)
    return this.#hang
  }

  heal(): void {
    this.bytesPerMs = Number.POSITIVE_INFINITY
    this.#hang?.ended.resolve()
  }

  close(): void {
    this.heal()
    this.#server.close()
    for (const socket of this.#sockets) socket.destroy()
  }

  #connect(client: Socket): void {
    const { host = '127.0.0.1', port } = this.target
    const broker = connect({ host, port, noDelay: true })
    for (const socket of [client, broker]) {
      this.#sockets.add(socket)
      socket.on('error', () => client.destroy()).on('close', () => this.#sockets.delete(socket))
    }
    client.on('close', () => broker.end()).pipe(broker)
    this.#passAnswers(broker, client).then(
      () => client.end(),
      () => client.destroy(),
    )
  }

  async #passAnswers(broker: AsyncIterable<Uint8Array>, client: Socket): Promise<void> {
    for await (const chunk of broker) {
      await this.#hang?.pass(client, chunk)
      for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
        const piece = chunk.subarray(at, at + PIECE_BYTES)
        if (Number.isFinite(this.bytesPerMs)) await this.#carry(piece.length)
        client.write(piece)
      }
    }
  }

  #carry(bytes: number): Promise<void> {
    this.#freeAt = Math.max(this.#freeAt, clock.now()) + bytes / this.bytesPerMs
    return sleep(clock, Math.max(0, this.#freeAt - clock.now()))
  }
}

import { connect, createServer, type Socket } from 'node:net'
import { pause } from '../real-time.ts'
import { reservePort } from './free-ports.ts'

const HOST = '127.0.0.1'

/** Starts a proxy in front of a local port. Its replies travel at `bytesPerMs`. */
export async function startSlowLink(
  target: number,
  bytesPerMs: number,
): Promise<{ port: number; stop(): Promise<void> }> {
  const { port, release } = await reservePort()
  const sockets: Socket[] = []
  const listener = createServer({ noDelay: true }, async (client) => {
    const server = connect({ port: target, host: HOST, noDelay: true })
    for (const socket of [client, server]) sockets.push(socket.on('error', () => {}))
    client.pipe(server)
    const trickle = async (): Promise<void> => {
      for await (const chunk of server) await pause(chunk.length / bytesPerMs).then(() => client.write(chunk))
    }
    await trickle().catch(() => {})
    client.end()
  })
  await new Promise<void>((resolve) => listener.listen(port, HOST, resolve))
  return {
    port,
    stop() {
      listener.close()
      for (const socket of sockets) socket.destroy()
      return release()
    },
  }
}

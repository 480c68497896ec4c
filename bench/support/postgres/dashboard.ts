/** A dashboard in this process, whose answers the bench times. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Backend } from 'millrace'
import { dashboard } from 'millrace/http'

export interface Server extends AsyncDisposable {
  /** Fulfils with the milliseconds until the last byte. Rejects unless the answer has numbers for every queue. */
  get(path: string): Promise<number>
}

export async function startDashboard(backend: Backend): Promise<Server> {
  const ops = dashboard({ backend, authorize: () => true })
  const server = createServer((request, response) => void ops.listener(request, response)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return serverAt(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, async () => {
    await ops.close()
    server.close().closeAllConnections()
  })
}

function serverAt(base: string, stop: () => Promise<void>): Server {
  async function get(path: string): Promise<number> {
    const beganAt = performance.now()
    const response = await fetch(new URL(path, base))
    const text = await response.text()
    const ms = performance.now() - beganAt
    const failure = /\{"name":"[^"]*","error":.{0,200}|^millrace_\w+_up.* 0$/m.exec(text)?.[0]
    if (!response.ok || failure) throw new Error(`${path} has answered ${response.status}: ${failure ?? text}`)
    return ms
  }
  return { get, [Symbol.asyncDispose]: stop }
}

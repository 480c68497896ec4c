/** One HTTP server has the endpoints of all tenants. The path of a request says how the endpoint behaves. */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'

export type Behaviour = 'hangs' | 'resets' | '200' | '429' | '500' | '503'

const CALL_MS = 200

export class Endpoints {
  failedCalls = 0
  /** The calls that hang at this moment. */
  hanging = 0
  readonly #server = createServer({ keepAliveTimeout: 60_000 }, ({ url = '' }, response) =>
    this.#answer(url.slice(1) as Behaviour, response),
  )

  async listen(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
  }

  urlOf(behaviour: Behaviour): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/${behaviour}`
  }

  close(): void {
    this.#server.close().closeAllConnections()
  }

  #answer(behaviour: Behaviour, response: ServerResponse): void {
    if (behaviour !== '200') this.failedCalls += 1
    if (behaviour === 'hangs') {
      this.hanging += 1
      response.once('close', () => this.hanging--)
    } else if (behaviour === 'resets') response.destroy()
    else
      setTimeout(
        () => response.writeHead(Number(behaviour), behaviour === '429' ? { 'retry-after': '60' } : {}).end(),
        CALL_MS,
      )
  }
}

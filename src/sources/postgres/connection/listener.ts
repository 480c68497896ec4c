import type { Client } from 'pg'
import { REAL_CLOCK, type Timer } from '../../../contract/clock.js'
import type { Hint } from '../../../contract/driver.js'
import { type Database, ignore } from './database.js'
import { asBackendError } from './errors.js'

const RETRY_MS = 500

/** Listens to the channel of the schema on a connection of its own, and connects again until it is stopped. */
export class Listener {
  #client: Client | undefined
  #retry: Timer | undefined

  constructor(
    readonly database: Database,
    readonly onNotice: (text: string) => void,
    readonly onState: (hint: Extract<Hint, { readonly kind: 'up' | 'down' }>) => void,
  ) {
    void this.#listen()
  }

  stop(): void {
    this.#retry?.stop()
    this.#client?.end().catch(ignore)
    this.#client = undefined
  }

  async #listen(): Promise<void> {
    const client = this.database.target.newListener()
    this.#client = client
    const onDown = (error: unknown): void => {
      if (this.#client !== client) return
      this.stop()
      this.#retry = REAL_CLOCK.after(RETRY_MS, () => void this.#listen())
      this.onState({ kind: 'down', error: asBackendError(error) })
    }
    client.on('error', onDown).on('notification', ({ payload = '' }) => this.onNotice(payload))
    try {
      await client.connect()
      await client.query(`LISTEN ${this.database.schema}`)
      if (this.#client === client) this.onState({ kind: 'up' })
    } catch (error) {
      onDown(error)
    }
  }
}

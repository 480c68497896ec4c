/**
 * The speed limit of the server: bare transactions. A queue that needs one to enqueue a message, one to claim it and one to
 * ack it cannot be faster.
 */
import { Etcd3 } from 'etcd3'
import { PAYLOAD } from '../messages.js'

const VALUE = JSON.stringify(PAYLOAD)

export class Raw {
  readonly #client: Etcd3

  constructor(url: string) {
    this.#client = new Etcd3({ hosts: url })
  }

  /** `count` transactions, of one compare and one put each, `atOnce` at a time. */
  async transact(count: number, atOnce: number): Promise<void> {
    let left = count
    const lane = async (name: string) => {
      while (left > 0) {
        left -= 1
        await this.#client.if(name, 'Version', '>', -1).then(this.#client.put(name).value(VALUE)).commit()
      }
    }
    await Promise.all(Array.from({ length: atOnce }, (_, index) => lane(`raw/${index}`)))
  }

  close(): void {
    this.#client.close()
  }
}

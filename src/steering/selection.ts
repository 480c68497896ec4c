/**
 * Records which dead letters the user saw in a listing, so that a later requeue or purge affects only those.
 * `dead-letters.ts` uses it.
 *
 * A cut-off time cannot identify those dead letters, because on etcd the timestamps come from the clients' clocks,
 * which differ. A list of ids cannot either, because a message may be requeued and become a new dead letter under the
 * same id. So this stores a hash of each dead letter: up to a megabyte in memory, and the rest in a temporary file.
 */
import { hash, randomUUID } from 'node:crypto'
import { openSync, readSync, unlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { DeadLetter } from '../contract/api/queue.ts'

const DIGEST_BYTES = 16

type Death = Pick<DeadLetter<unknown>, 'id' | 'enqueuedAt' | 'deadAt' | 'deliveryCount'>

export class Selection {
  readonly #block: Buffer
  #length = 0
  /**
   * The descriptor of the temporary file that holds full blocks of hashes. The file is unlinked, so it disappears when
   * the process exits.
   */
  #file: number | undefined

  constructor(lettersInMemory = 65_536) {
    this.#block = Buffer.alloc(lettersInMemory * DIGEST_BYTES)
  }

  add(letter: Death): void {
    if (this.#length === this.#block.length) {
      this.#file ??= namelessFile()
      writeFileSync(this.#file, this.#block)
      this.#length = 0
    }
    this.#length += digestOf(letter).copy(this.#block, this.#length)
  }

  /**
   * Returns a predicate that recognises the recorded dead letters in a second listing. Call it in listing order. It
   * relies on dead letters being listed in the order in which they failed: recorded ones keep their order, possibly
   * with gaps, and new ones come last.
   */
  filter(): (letter: Death) => boolean {
    const digests = this.#digests()
    return (letter) => {
      const wanted = digestOf(letter)
      for (let next = digests.next(); !next.done; next = digests.next()) if (next.value.equals(wanted)) return true
      return false
    }
  }

  *#digests(): Generator<Buffer> {
    for (const block of this.#blocks())
      for (let at = 0; at < block.length; at += DIGEST_BYTES) yield block.subarray(at, at + DIGEST_BYTES)
  }

  *#blocks(): Generator<Buffer> {
    const block = Buffer.alloc(this.#block.length)
    for (
      let at = 0;
      this.#file !== undefined && readSync(this.#file, block, 0, block.length, at) > 0;
      at += block.length
    )
      yield block
    yield this.#block.subarray(0, this.#length)
  }
}

function digestOf({ id, enqueuedAt, deadAt, deliveryCount }: Death): Buffer {
  return hash('sha256', `${enqueuedAt} ${deadAt} ${deliveryCount} ${id}`, 'buffer').subarray(0, DIGEST_BYTES)
}

function namelessFile(): number {
  const path = join(tmpdir(), `millrace-${randomUUID()}`)
  const file = openSync(path, 'wx+', 0o600)
  unlinkSync(path)
  return file
}

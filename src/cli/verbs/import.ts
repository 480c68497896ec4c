/**
 * Enqueues JSON Lines in order, one batch at a time, for `millrace enqueue`.
 *
 * Each batch is atomic, so a stopped import has stored exactly the lines before one line number. Only after a store
 * outage can it be unknown whether a batch was stored. Each line has its own message id, so a second import with the
 * same ids skips the lines that are already stored.
 */
import { randomUUID } from 'node:crypto'
import { addAbortSignal, type Readable } from 'node:stream'
import type { Encoded } from '../../contract/codecs/codec.ts'
import { adviceOn, MISTAKES, type Mistake } from '../../contract/codecs/json-syntax-errors.ts'
import { shellWord } from '../../contract/text/safe-text.ts'
import { type EnqueueOptions, type Entry, InvalidOptionError, LimitError, QueueFullError } from '../../index.ts'
import { ADD_ARRAY, type Line, linesOf, refusingLoneArray } from '../json-lines.ts'
import { CLEAR_LINE, type OutputOptions, print } from '../output.ts'
import { fail, type OpenedQueue } from '../store.ts'
import { type Json, parseJson } from '../values.ts'

/** The maximum number of lines per batch. A larger batch is no faster, and makes the store's workers wait. */
const MAX_BATCH = 1_000
/** How many bytes a line may exceed `maxPayloadBytes` by, to allow for whitespace. */
const SLACK_BYTES = 1_024
const PROGRESS_MS = { terminal: 100, log: 2_000 }

const LINE_MISTAKES: readonly Mistake[] = [
  [/^```/, 'Remove the Markdown code fences'],
  ...MISTAKES,
  [/^[{[]$|}\s*,?\s*{/, 'Put each value on a line of its own, as `jq -c .` does'],
  [/,$/, 'Remove the comma at the end of the line'],
  [/^[^{]*[,;\t]/, 'It looks like CSV. Convert it to JSON Lines'],
]

export interface ImportOptions extends OutputOptions {
  /**
   * `true` if the input is one JSON array whose items count as lines. `false` enqueues a single line with an array as
   * one message.
   */
  readonly array?: boolean
  readonly id?: string
  readonly idField?: string
  readonly keyField?: string
  readonly fromLine?: number
  /** The options that all messages share. */
  readonly envelope: EnqueueOptions
}

interface Numbered {
  readonly line: number
  readonly entry: Entry<Encoded>
}

/**
 * Enqueues the lines of `input`, and prints how many were stored. After an error or an abort, it also prints how to
 * continue.
 */
export async function importLines(
  target: OpenedQueue,
  input: Readable,
  options: ImportOptions,
  signal: AbortSignal,
): Promise<void> {
  const lines = new Import(target, options, signal)
  const maxBytes = target.settings.limits.maxPayloadBytes + SLACK_BYTES
  const chunks = linesOf(addAbortSignal(signal, input), maxBytes, options.array)
  let problem: string | undefined
  try {
    for await (const chunk of options.array === undefined ? refusingLoneArray(chunks) : chunks) await lines.store(chunk)
  } catch (error) {
    problem = signal.aborted ? 'interrupted' : (error as Error).message
  }
  lines.report(problem)
}

class Import {
  readonly #target: OpenedQueue
  readonly #options: ImportOptions
  readonly #signal: AbortSignal
  readonly #idPrefix: string
  readonly #unit: 'line' | 'item'
  readonly #counts = { enqueued: 0, duplicates: 0 }
  /** The first line that is not done yet. All earlier lines are stored, blank or skipped. */
  #nextLine: number
  #lastLine = 0
  /** The last line of a batch that may or may not be stored, because the store did not confirm it. */
  #doubtUntil: number | undefined
  #shownAt = performance.now()

  constructor(target: OpenedQueue, options: ImportOptions, signal: AbortSignal) {
    this.#target = target
    this.#options = options
    this.#signal = signal
    this.#idPrefix = options.id ?? randomUUID().replaceAll('-', '').slice(0, 16)
    this.#unit = options.array ? 'item' : 'line'
    this.#nextLine = options.fromLine ?? 1
  }

  /** Enqueues the lines in batches. At the first invalid line, it stores the lines before it, and then rejects. */
  async store(lines: readonly Line[]): Promise<void> {
    const size = Math.min(MAX_BATCH, this.#target.backend.features.maxBatch)
    const batch: Numbered[] = []
    for (const line of lines) {
      this.#lastLine = line.number
      if (line.number < this.#nextLine) continue
      try {
        batch.push({ line: line.number, entry: this.#entryOf(line) })
      } catch (error) {
        await this.#send(batch)
        throw this.#refuse(line.number, error)
      }
      if (batch.length === size) await this.#send(batch.splice(0))
    }
    await this.#send(batch)
  }

  report(problem: string | undefined): void {
    const { name: queue } = this.#target.queue
    const { enqueued, duplicates } = this.#counts
    const skipped = duplicates > 0 ? ` Skipped ${duplicates} whose id is taken.` : ''
    const others =
      problem === undefined && enqueued + duplicates === 0 ? ` No ${this.#unit} is left to store.` : skipped
    const stop = problem !== undefined && { nextLine: this.#nextLine, inDoubtUntil: this.#doubtUntil }
    if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE)
    print(
      { queue, ...this.#counts, ...stop },
      this.#options,
      () => `Stored ${enqueued} in ${shellWord(queue)}.${others}`,
    )
    if (problem !== undefined) fail(problem + this.#wayOn())
    // An import that was stopped just after its last line tells the user to continue with the next line number,
    // although that line does not exist. So `--from-line` is an error only if it is higher than that.
    else if (this.#nextLine > this.#lastLine + 1)
      fail(`--from-line ${this.#nextLine} is past the end, because the last ${this.#unit} is ${this.#lastLine}`)
  }

  #wayOn(): string {
    const from = `--from-line ${this.#nextLine}`
    const hasBegun = this.#nextLine > (this.#options.fromLine ?? 1)
    if (this.#doubtUntil === undefined)
      return hasBegun ? `. Nothing was stored from ${this.#unit} ${this.#nextLine} onwards. Continue with ${from}` : ''
    const ids = this.#options.idField === undefined ? ` --id ${shellWord(this.#idPrefix)}` : ''
    return (
      `. ${this.#options.array ? 'Items' : 'Lines'} ${this.#nextLine} to ${this.#doubtUntil} may or may not have ` +
      `been stored. Continue with ${from}${ids}, which skips the ids that are already stored`
    )
  }

  #entryOf({ number, text }: Line): Entry<Encoded> {
    if (text === undefined) throw new Error('it is not valid UTF-8. Save the file as uncompressed UTF-8')
    const { envelope, idField, keyField } = this.#options
    const { value, encoded: payload } = parseLine(text, mistakesFor(this.#options))
    const id = idField === undefined ? `${this.#idPrefix}-${number}` : fieldOf(value, idField)
    return { ...envelope, id, payload, ...(keyField !== undefined && { key: fieldOf(value, keyField) }) }
  }

  /**
   * Enqueues a batch. If the store refuses it, both halves are sent separately, which finds the bad line or a batch
   * size within the limits.
   */
  async #send(batch: readonly Numbered[]): Promise<void> {
    const [first, last] = [batch[0], batch.at(-1)]
    if (!first || !last) return
    this.#signal.throwIfAborted()
    try {
      const stored = await this.#target.queue.enqueueAll(batch.map(({ entry }) => entry))
      for (const { status } of stored) this.#counts[status === 'duplicate' ? 'duplicates' : 'enqueued'] += 1
    } catch (error) {
      if (![LimitError, QueueFullError, InvalidOptionError].some((refusal) => error instanceof refusal)) {
        this.#doubtUntil = last.line
        throw error
      }
      if (first === last) throw this.#refuse(first.line, error)
      await this.#send(batch.slice(0, batch.length >> 1))
      return this.#send(batch.slice(batch.length >> 1))
    }
    this.#nextLine = last.line + 1
    this.#showProgress()
  }

  #refuse(line: number, error: unknown): Error {
    this.#nextLine = line
    const { message } =
      error instanceof InvalidOptionError && error.expected
        ? new InvalidOptionError(error.field.replace('entries[0].', 'its '), error.value, error.expected)
        : (error as Error)
    return new Error(`${this.#unit} ${line}: ${message}`)
  }

  /** Shows progress on stderr: one updating line at a terminal, and otherwise a new line every two seconds. */
  #showProgress(): void {
    const { isTTY } = process.stderr
    if (performance.now() - this.#shownAt < PROGRESS_MS[isTTY ? 'terminal' : 'log']) return
    this.#shownAt = performance.now()
    const progress = `${this.#counts.enqueued} stored, up to ${this.#unit} ${this.#nextLine - 1}`
    process.stderr.write(isTTY ? CLEAR_LINE + progress : `${progress}\n`)
  }
}

function mistakesFor({ array }: ImportOptions): readonly Mistake[] {
  if (array === undefined) return [[/^\[/, ADD_ARRAY], ...LINE_MISTAKES]
  return array ? MISTAKES : LINE_MISTAKES
}

function parseLine(text: string, mistakes: readonly Mistake[]): Json {
  try {
    return parseJson(text)
  } catch (error) {
    throw new Error((error as Error).message + adviceOn(text, mistakes))
  }
}

/**
 * Reads a field to use as an id or a key. Unsafe integers are refused, because `JSON.parse` has rounded them, and two
 * lines could get the same id.
 */
function fieldOf(payload: unknown, name: string): string {
  const value = (payload as Record<string, unknown> | null)?.[name]
  if (typeof value === 'string' || Number.isSafeInteger(value)) return String(value)
  throw new Error(`its field ${shellWord(name)} must be a string, or a whole number of at most 15 digits`)
}

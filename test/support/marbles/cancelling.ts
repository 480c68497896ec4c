import type { Delivery, Flow, Queue, QueueSource, Released, SourceOptions } from 'millrace'
import type { MarbleHelpers } from 'millrace/testing'
import type { Observable } from 'rxjs'

export const WAYS = ['signal', 'unsubscribe', 'stop', 'return'] as const
export type Way = (typeof WAYS)[number]

/** A running pipeline that a test can cancel, and a log of what it emitted. */
export class Consumption {
  /** `<frame> <event>` for each value, and for the end of the stream. */
  readonly log: string[] = []
  readonly signal: AbortSignal
  readonly #scheduler: MarbleHelpers['scheduler']
  readonly #source: QueueSource<string>
  readonly #way: Way
  readonly #controller = new AbortController()
  #leave: () => void = () => {}

  constructor(
    { scheduler }: MarbleHelpers,
    queue: Queue<string>,
    way: Way,
    build: (source: QueueSource<string>) => Observable<unknown> = (source) => source,
    options: SourceOptions = {},
  ) {
    this.#scheduler = scheduler
    this.#way = way
    this.signal = this.#controller.signal
    this.#source = queue.source({ signal: this.signal, ...options })
    const flow = build(this.#source)
    scheduler.schedule(() => this.#start(flow))
  }

  /** Cancels so many frames from now, at the start of that frame. */
  cancelAt(frame: number): Promise<Released> {
    return new Promise((resolve) => {
      this.#scheduler.schedule(() => resolve(this.cancel()), frame)
    })
  }

  /** Fulfils when the consumer has stopped. */
  cancel(): Promise<Released> {
    if (this.#way === 'signal') this.#controller.abort(new Error('enough'))
    else this.#leave()
    return this.#source.stop()
  }

  #start(flow: Observable<unknown>): void {
    if (this.#way === 'return')
      return void this.#iterate(flow as Flow<unknown>).catch((error) => this.#note(`error ${error.name}`))
    const subscription = flow.subscribe({
      next: (value) => this.#note(`out ${nameOf(value)}`),
      error: (error) => this.#note(`error ${error.name}`),
      complete: () => this.#note('complete'),
    })
    if (this.#way === 'unsubscribe') this.#leave = () => subscription.unsubscribe()
  }

  async #iterate(flow: Flow<unknown>): Promise<void> {
    const iterator = flow[Symbol.asyncIterator]()
    this.#leave = () => void iterator.return?.()
    for (let next = await iterator.next(); !next.done; next = await iterator.next())
      this.#note(`out ${nameOf(next.value)}`)
    this.#note('complete')
  }

  #note(what: string): void {
    this.log.push(`${this.#scheduler.frame} ${what}`)
  }
}

function nameOf(value: unknown): string {
  return typeof value === 'object' && value !== null && 'id' in value ? (value as Delivery<unknown>).id : String(value)
}

/** Claims all ready messages as the next consumer. Returns `id attempt deliveryCount` for each. */
export async function takeRest(queue: Queue<string>): Promise<string[]> {
  const seen: string[] = []
  for (let d = await queue.tryReceive(); d; d = await queue.tryReceive()) {
    seen.push(`${d.id} ${d.attempt} ${d.deliveryCount}`)
    await d.ack()
  }
  return seen
}

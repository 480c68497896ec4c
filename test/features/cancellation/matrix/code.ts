/** User code that never ends by itself, in five forms. Each form records when a cancel has reached it. */
import type { Delivery } from 'millrace'
import * as rx from 'rxjs'

export type Form =
  'an async function' | 'a function that ends quietly' | 'a function that hangs' | 'an Observable' | 'a generator'

/** The pause between two values of a stream. A generator can end only at a `yield`, so it hears of a cancel that much later. */
export const TICK_MS = 70

export class Code {
  readonly now: () => number
  readonly begin: (delivery: Delivery<unknown>) => Promise<unknown>
  beganAt: number | undefined
  toldAt: number | undefined
  /** The test's own way to end the code, for a case in which no cancel may reach it. */
  readonly #ending = new AbortController()

  /** `begin` brings the message into the state of the case. */
  constructor(now: () => number, begin: (delivery: Delivery<unknown>) => Promise<unknown>) {
    this.now = now
    this.begin = begin
  }

  end(): void {
    this.#ending.abort()
  }

  /** Waits for the abort, and rejects with its reason. */
  readonly wait = async (delivery: Delivery<unknown>, signal = delivery.signal): Promise<never> => {
    const told = rx.firstValueFrom(rx.merge(whenAborted(signal).pipe(rx.tap(this.#onTold)), this.#ended))
    await this.#begin(delivery)
    await told
    throw signal.reason
  }

  readonly forms: Record<Form, (delivery: Delivery<unknown>) => unknown> = {
    'an async function': (delivery) => this.wait(delivery),
    'a function that ends quietly': (delivery) => this.wait(delivery).catch(() => 'half'),
    'a function that hangs': (delivery) => this.wait(delivery).catch(() => new Promise(() => {})),
    'an Observable': (delivery) =>
      rx.merge(this.#begin(delivery), rx.interval(TICK_MS)).pipe(rx.takeUntil(this.#ended), rx.finalize(this.#onTold)),
    'a generator': (delivery) => this.#generate(delivery),
  }

  async *#generate(delivery: Delivery<unknown>): AsyncGenerator<number> {
    try {
      await this.#begin(delivery)
      while (!this.#ending.signal.aborted) yield await rx.firstValueFrom(rx.timer(TICK_MS))
    } finally {
      this.#onTold()
    }
  }

  get #ended(): rx.Observable<unknown> {
    return whenAborted(this.#ending.signal)
  }

  #begin(delivery: Delivery<unknown>): Promise<unknown> {
    this.beganAt ??= this.now()
    return this.begin(delivery)
  }

  readonly #onTold = (): void => {
    if (!this.#ending.signal.aborted) this.toldAt ??= this.now()
  }
}

function whenAborted(signal: AbortSignal): rx.Observable<unknown> {
  return signal.aborted ? rx.of(signal.reason) : rx.fromEvent(signal, 'abort')
}

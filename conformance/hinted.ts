/**
 * A backend whose hints a test controls.
 */
import { Observable, type Subscriber, throwError } from 'rxjs'
import type { Backend, BackendOwner, Hint } from '../src/contract/driver/driver.ts'

/** A backend whose hints a test can count, mute, add, end and refuse. */
export interface Hinted {
  readonly backend: Backend
  /** How often a stream of hints was opened. */
  readonly opened: number
  /** How many streams of hints are open now. */
  readonly live: number
  /** Keeps the streams open, but drops their hints. */
  mute(on: boolean): void
  /** Emits a hint that the backend has not sent. */
  tell(hint: Hint): void
  /** Ends the open streams. */
  end(error: Error): void
  /** Makes the next streams fail as soon as they are opened. */
  refuse(times: number, error: Error): void
}

/** Wraps a backend whose drivers are plain objects, such as a faulty one. */
export function hinted(backend: Backend, features: Partial<Backend['features']> = {}): Hinted {
  const observers = new Set<Subscriber<Hint>>()
  let opened = 0
  let muted = false
  let refusals: Error[] = []
  const open = (queue: string, owner: BackendOwner) => {
    const driver = backend.open(queue, owner)
    const arrivals = () => {
      opened += 1
      const refusal = refusals.shift()
      if (refusal) return throwError(() => refusal)
      return new Observable<Hint>((observer) => {
        observers.add(observer)
        const inner = driver.arrivals().subscribe((hint) => {
          if (!muted) observer.next(hint)
        })
        return () => {
          observers.delete(observer)
          inner.unsubscribe()
        }
      })
    }
    return { ...driver, arrivals }
  }
  return {
    backend: { ...backend, features: { ...backend.features, ...features }, open },
    get opened() {
      return opened
    },
    get live() {
      return observers.size
    },
    mute: (on) => {
      muted = on
    },
    tell: (hint) => {
      for (const observer of [...observers]) observer.next(hint)
    },
    end: (error) => {
      for (const observer of [...observers]) observer.error(error)
    },
    refuse: (times, error) => {
      refusals = Array.from({ length: times }, () => error)
    },
  }
}

/** Keeps the engine from polling. So only a hint wakes a waiting consumer, and a test without that hint hangs. */
export function withoutPolls(backend: Backend): Backend {
  return { ...backend, features: { ...backend.features, exactHints: true } }
}

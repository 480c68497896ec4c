/**
 * A variable that is set for the duration of one synchronous call. It carries context through RxJS's `subscribe` and
 * `unsubscribe`, which have no parameter for it.
 */
export class Ambient<T> {
  value: T | undefined

  during<R>(value: T | undefined, call: () => R): R {
    const outer = this.value
    this.value = value
    try {
      return call()
    } finally {
      this.value = outer
    }
  }
}

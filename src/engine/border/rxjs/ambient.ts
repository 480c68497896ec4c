/** A value that holds during one synchronous call. It gets past RxJS, whose `subscribe` and `unsubscribe` pass no context on. */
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

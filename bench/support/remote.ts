/** Calls the functions of a child process, one at a time. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'

type Verbs = Readonly<Record<string, (...args: never[]) => unknown>>

/** While a process awaits its turn, V8 would discard its optimised code. A busy worker keeps that code. */
const STAY_WARM = ['--retain-maps-for-n-gc=1000', '--no-memory-reducer', '--no-flush-bytecode']

/** A process whose program calls `serve`. If that process fails, the bench fails too. */
export class Remote<V extends Verbs> {
  readonly #child: ChildProcess

  constructor(program: URL, name: string) {
    this.#child = fork(program, {
      execArgv: [...process.execArgv, ...STAY_WARM],
    }).on('exit', (code) => {
      if (code !== 0 && !this.#child.killed) throw new Error(`a process of ${name} has failed`)
    })
  }

  async ask<K extends keyof V>(verb: K, ...args: Parameters<V[K]>): Promise<Awaited<ReturnType<V[K]>>> {
    this.#child.send([verb, args])
    return (await once(this.#child, 'message'))[0].result
  }

  /** Ends a process that is busy. Its present call never fulfils. */
  kill(): void {
    this.#child.kill('SIGKILL')
  }

  async end(): Promise<void> {
    this.#child.disconnect()
    await once(this.#child, 'exit')
  }
}

/** Answers the calls of the parent's `Remote`, and ends this process with its parent. */
export function serve<K extends string>(verbs: Readonly<Record<K, Verbs[string]>>): void {
  process.on('message', async ([verb, args]: [K, unknown[]]) => {
    process.send?.({ result: await Reflect.apply(verbs[verb], verbs, args) })
  })
  process.on('disconnect', () => process.exit())
}

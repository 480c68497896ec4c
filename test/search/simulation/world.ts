/**
 * Virtual time and simulated processes. Import this file before the library: it replaces the timers, the clocks and the chance
 * that the library reads. So the engine runs as in production, which it would not on a `Backend.scheduler`.
 *
 * One event runs at a time, with all its promises. So each timer belongs to the process of the event that has set it.
 */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers'
import { Random } from '../../support/random.ts'

/** The store's clock shows this when a run begins. It is small, so that a history is easy to read. */
export const EPOCH = 1_000_000
/** Node runs all promises between two callbacks of `setImmediate`. Many callbacks in one tick save its system calls. */
const EVENTS_PER_TICK = 64
const { setImmediate: realImmediate } = timers

export class Process {
  readonly name: string
  /** How far its clock is ahead of the store's. */
  readonly clockOffsetMs: number
  isDead = false
  frozenUntil = 0
  /** The timers that its code has set. */
  readonly timers = new Set<Timer>()
  readonly random: Random

  constructor(name: string, seed: number, clockOffsetMs = 0) {
    this.name = name
    this.clockOffsetMs = clockOffsetMs
    this.random = new Random(seed)
  }
}

interface Event {
  at: number
  readonly owner: Process
  work: (() => void) | undefined
}

class World {
  now = EPOCH
  steps = 0
  /** Owns the store, the network and the faults. */
  outside = new Process('outside', 0)
  current = this.outside
  /** The last one is the next. */
  #events: Event[] = []

  reset(): void {
    Object.assign(this, new World())
    this.#events = []
  }

  get elapsedMs(): number {
    return this.now - EPOCH
  }

  after(ms: number, owner: Process, work: () => void): Event {
    return this.#insert({ at: this.now + ms, owner, work })
  }

  /** Runs events until `isOver`, or until none is left. */
  async play(isOver: () => boolean): Promise<void> {
    let goesOn = true
    const step = () => {
      goesOn &&= !isOver() && this.#runNextEvent()
    }
    while (goesOn) {
      for (let left = EVENTS_PER_TICK; left > 0; left--) realImmediate(step)
      await new Promise((resolve) => realImmediate(resolve))
    }
  }

  #runNextEvent(): boolean {
    for (let event = this.#events.pop(); event; event = this.#events.pop()) {
      if (!event.work || event.owner.isDead) continue
      if (event.owner.frozenUntil > event.at) {
        this.#insert(Object.assign(event, { at: event.owner.frozenUntil }))
        continue
      }
      this.now = event.at
      this.current = event.owner
      this.steps += 1
      event.work()
      return true
    }
    return false
  }

  #insert(event: Event): Event {
    let index = this.#events.length
    while (index > 0 && (this.#events[index - 1] as Event).at <= event.at) index--
    this.#events.splice(index, 0, event)
    return event
  }
}

export const world = new World()

class Timer {
  /** Where it was set. A search keeps no stacks. */
  readonly origin = Error.stackTraceLimit > 0 ? new Error().stack : undefined
  keepsProcessAlive = true
  readonly #owner = world.current
  #event: Event

  constructor(work: () => void, ms: number, repeats: boolean) {
    const fire = () => {
      if (repeats) this.#event = world.after(ms, this.#owner, fire)
      else this.stop()
      work()
    }
    this.#event = world.after(ms, this.#owner, fire)
    this.#owner.timers.add(this)
  }

  unref(): this {
    this.keepsProcessAlive = false
    return this
  }

  stop(): void {
    this.#event.work = undefined
    this.#owner.timers.delete(this)
  }
}

function timerOf(repeats: boolean) {
  return (work: (...values: unknown[]) => void, ms = 1, ...values: unknown[]) =>
    new Timer(() => work(...values), Math.max(1, ms), repeats)
}

const fakeTimers = {
  setTimeout: timerOf(false),
  setInterval: timerOf(true),
  setImmediate: (work: () => void) => new Timer(work, 0, false),
  clearTimeout: (timer?: Timer) => timer?.stop(),
  clearInterval: (timer?: Timer) => timer?.stop(),
}
const randomInt = (limit: number) => world.current.random.below(limit)
const randomBytes = (size: number) => Buffer.from(Array.from({ length: size }, () => randomInt(256)))
const randomUUID = () => [4, 2, 2, 2, 6].map((size) => randomBytes(size).toString('hex')).join('-')

Object.assign(globalThis, fakeTimers)
Object.assign(timers, fakeTimers)
Object.assign(crypto, { randomInt, randomBytes, randomUUID })
Object.defineProperty(performance, 'timeOrigin', { value: 0 })
Date.now = () => world.now + world.current.clockOffsetMs
performance.now = Date.now
// Code takes no virtual time.
performance.eventLoopUtilization = () => ({ idle: 0, active: 0, utilization: 0 })
Math.random = () => world.current.random.next()
syncBuiltinESMExports()

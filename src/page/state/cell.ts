import { useLayoutEffect, useState } from 'preact/hooks'

/** A value that the whole page shares. A component that reads it with `useCell` follows its changes. */
export class Cell<T> {
  readonly #listeners = new Set<() => void>()
  #value: T

  constructor(value: T) {
    this.#value = value
  }

  get value(): T {
    return this.#value
  }

  set value(value: T) {
    if (value === this.#value) return
    this.#value = value
    for (const listener of [...this.#listeners]) listener()
  }

  /** Returns the function that ends the subscription. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}

export function useCell<T>(cell: Cell<T>): T {
  const [, render] = useState({})
  useLayoutEffect(() => cell.subscribe(() => render({})), [cell])
  return cell.value
}

/** A cell that survives a reload, and that all tabs of this dashboard share. Without storage it lasts as long as the tab. */
export function storedCell(name: string): Cell<string> {
  // One origin may mount several dashboards.
  const item = `millrace ${new URL('.', import.meta.url).pathname} ${name}`
  const cell = new Cell(withStorage((storage) => storage.getItem(item)) ?? '')
  cell.subscribe(() =>
    withStorage((storage) => (cell.value ? storage.setItem(item, cell.value) : storage.removeItem(item))),
  )
  addEventListener('storage', ({ key, newValue }) => {
    if (key === item) cell.value = newValue ?? ''
  })
  return cell
}

function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage)
  } catch {
    return undefined
  }
}

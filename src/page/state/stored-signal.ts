import { type Signal, signal } from '@preact/signals'

/** A signal that survives a reload, and that all tabs of this dashboard share. Without storage it lasts as long as the tab. */
export function storedSignal(name: string): Signal<string> {
  // One origin may mount several dashboards.
  const item = `millrace ${new URL('.', import.meta.url).pathname} ${name}`
  const stored = signal(withStorage((storage) => storage.getItem(item)) ?? '')
  stored.subscribe(() =>
    withStorage((storage) => (stored.value ? storage.setItem(item, stored.value) : storage.removeItem(item))),
  )
  addEventListener('storage', ({ key, newValue }) => {
    if (key === item) stored.value = newValue ?? ''
  })
  return stored
}

function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage)
  } catch {
    return undefined
  }
}

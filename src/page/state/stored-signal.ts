import { type Signal, signal } from '@preact/signals'

/**
 * Creates a signal that is kept in `localStorage`, so it survives reloads, and all tabs of this dashboard share it. If
 * storage is unavailable, it lasts as long as the tab.
 */
export function storedSignal(name: string): Signal<string> {
  // Include the mount path in the storage key, because one origin may host several dashboards.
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

/** Light or dark. The dashboard follows the system until the user chooses the other one. */
import { signal } from '@preact/signals'
import { storedSignal } from './stored-signal.ts'

const system = matchMedia('(prefers-color-scheme: dark)')
const chosen = storedSignal('theme')

export const isDark = signal(false)

export function toggleTheme(): void {
  const wantsDark = !isDark.value
  const theme = wantsDark ? 'dark' : 'light'
  chosen.value = wantsDark === system.matches ? '' : theme
}

function applyTheme(): void {
  // The charts read their colours when `isDark` changes, so the document comes first.
  document.documentElement.dataset['theme'] = chosen.value
  isDark.value = chosen.value ? chosen.value === 'dark' : system.matches
}

chosen.subscribe(applyTheme)
system.addEventListener('change', applyTheme)

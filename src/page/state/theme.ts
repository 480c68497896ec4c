/** The dashboard's light or dark theme. It follows the system setting until the user switches it in the top bar. */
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
  // Update the document before `isDark`, because the charts read their CSS colours when `isDark` changes.
  document.documentElement.dataset['theme'] = chosen.value
  isDark.value = chosen.value ? chosen.value === 'dark' : system.matches
}

chosen.subscribe(applyTheme)
system.addEventListener('change', applyTheme)

/** The state of the open dialog and of the notices (toasts), which `shell/app.tsx` renders above the view. */

import { signal } from '@preact/signals'
import type { VNode } from 'preact'
import type { Label } from '../text/labels.ts'
import { key } from './navigation.ts'

const NOTICE_MS = 10_000
const MAX_NOTICES = 3

export const dialog = signal<VNode | undefined>(undefined)
export const notices = signal<readonly Label[]>([])

/**
 * Shows a notice. A success disappears by itself. Other notices stay until they are dismissed, or newer ones push them
 * out.
 */
export function notify(notice: Label): void {
  notices.value = [...notices.value, notice].slice(-MAX_NOTICES)
  if (notice[1] === 'good') setTimeout(() => dismiss(notice), NOTICE_MS)
}

export function dismiss(notice: Label): void {
  notices.value = notices.value.filter((other) => other !== notice)
}

export function closeDialog(): void {
  dialog.value = undefined
}

addEventListener('hashchange', closeDialog)
// Clear dialogs and notices when the access key changes, because they contain names of queues and messages.
key.subscribe(() => {
  closeDialog()
  notices.value = []
})

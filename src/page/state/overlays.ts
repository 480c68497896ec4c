/** The dialog and the notices, which lie above the view. */

import { signal } from '@preact/signals'
import type { VNode } from 'preact'
import type { Label } from '../text/labels.ts'
import { key } from './navigation.ts'

const NOTICE_MS = 10_000
const MAX_NOTICES = 3

export const dialog = signal<VNode | undefined>(undefined)
export const notices = signal<readonly Label[]>([])

/** Good news leaves by itself. All other notices stay until the user dismisses them. */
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
// Dialogs and notices name queues and messages, so they must not outlast the key.
key.subscribe(() => {
  closeDialog()
  notices.value = []
})

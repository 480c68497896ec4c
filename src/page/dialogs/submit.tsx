/**
 * The `useSubmit` hook for dialogs with input fields. After a failed request the dialog stays open, so the user's input
 * is not lost.
 */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Text } from '../parts/text.tsx'
import { describeFailure } from '../state/actions.ts'
import type { RequestError } from '../state/api.ts'
import { readAgain } from '../state/live.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'

interface Submit {
  readonly onSubmit: () => Promise<void>
  readonly isBusy: boolean
  /** The element that shows why the last submit failed, or `false`. */
  readonly problem: JSX.Element | false
  readonly onEdit: () => void
}

/**
 * Runs `change` on submit. `change` resolves to an error text to show, or to `undefined` after it has reported its own
 * success, which closes the dialog.
 */
export function useSubmit(change: () => Promise<string | undefined>): Submit {
  const [reason, setReason] = useState<string>()
  const [isBusy, setBusy] = useState(false)
  const onSubmit = async (): Promise<void> => {
    if (isBusy) return
    const opened = dialog.value
    setBusy(true)
    const refusal = await change().catch((error: RequestError) => describeFailure(error)[0])
    setBusy(false)
    readAgain()
    if (dialog.value !== opened) return refusal === undefined ? undefined : notify([refusal, 'alarm'])
    setReason(refusal)
    if (refusal === undefined) closeDialog()
  }
  const problem = reason !== undefined && (
    <p class="invalid" role="alert">
      <Text>{reason}</Text>
    </p>
  )
  return { onSubmit, isBusy, problem, onEdit: () => setReason(undefined) }
}

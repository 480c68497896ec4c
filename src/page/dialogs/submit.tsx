/** The submit of a dialog with fields. After a refusal the dialog stays open, so the typed text is not lost. */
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
  /** Shows the last refusal. */
  readonly problem: JSX.Element | false
  readonly onEdit: () => void
}

/** `change` resolves to the reason why nothing has changed, or else reports its success itself. */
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

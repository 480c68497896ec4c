/** The questions before a step that cannot be undone. */
import { Button } from '../parts/controls.js'
import { Text } from '../parts/text.js'
import { cancel, cancelRun, purge } from '../state/actions.js'
import { closeDialog, dialog } from '../state/overlays.js'
import { quoted } from '../text/names.js'
import { Dialog } from './dialog.js'

export function confirmCancel(queue: string, id: string): void {
  const text = `No worker gets ${quoted(id)} any more. A handler that works on it is aborted.`
  confirm({ title: 'Cancel 1 message?', text, verb: 'Cancel message', act: () => cancel(queue, id) })
}

export function confirmPurge(queue: string, id: string): void {
  const text = `The store deletes ${quoted(id)}, with its payload and its errors.`
  confirm({ title: 'Purge 1 dead letter?', text, verb: 'Purge dead letter', act: () => purge(queue, id) })
}

export function confirmCancelRun(workflow: string, id: string): void {
  const text = `A worker cancels the open steps of ${quoted(id)}, and then runs its undos.`
  confirm({ title: 'Cancel 1 run?', text, verb: 'Cancel run', act: () => cancelRun(workflow, id) })
}

function confirm({ title, text, verb, act }: Record<'title' | 'text' | 'verb', string> & { act: () => Promise<void> }) {
  const buttons = (
    <>
      <Button onClick={closeDialog}>Keep it</Button>
      <button type="submit" class="button danger">
        {verb}
      </button>
    </>
  )
  const onSubmit = () => {
    closeDialog()
    return act()
  }
  dialog.value = (
    <Dialog title={title} buttons={buttons} onSubmit={onSubmit}>
      <p>
        <Text>{text}</Text> This cannot be undone.
      </p>
    </Dialog>
  )
}

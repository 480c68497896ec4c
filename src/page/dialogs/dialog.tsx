/** The modal `Dialog` component on which all of the dashboard's dialogs are built. */

import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button, isRepeat, submitting } from '../parts/controls.tsx'
import { Text } from '../parts/text.tsx'
import { unfinished } from '../state/live.ts'
import { closeDialog } from '../state/overlays.ts'
import { useTally } from '../state/use-answer.ts'

/** The question to ask before closing a dialog with unsaved work, and the labels of its two buttons. */
export type Loss = readonly [question: string, stay: string, leave: string]

export const EDIT: Loss = ['Discard what you have typed?', 'Keep editing', 'Discard']

interface DialogProps {
  title: string
  /** The dialog's buttons. Put the harmless one first, because it gets the focus unless the dialog has an input. */
  buttons: ComponentChildren
  /** Set this while the dialog has unsaved work. Escape and a page reload then ask for confirmation. */
  loss?: Loss | false
  /** Called when the user chooses to discard the unsaved work. */
  onDiscard?: () => void
  onSubmit: () => unknown
  children: ComponentChildren
}

/** A modal form in a native `<dialog>`, so the browser traps the focus, closes it on Escape, and restores the focus. */
export function Dialog({ title, buttons, loss, onDiscard, onSubmit, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null)
  const [isAsking, setAsking] = useState(false)
  const id = useId()
  useTally(unfinished, Boolean(loss))
  useLayoutEffect(() => {
    const dialog = element.current
    dialog?.showModal()
    dialog?.addEventListener('close', closeDialog)
    return () => {
      dialog?.removeEventListener('close', closeDialog)
      dialog?.close()
    }
  }, [])
  // Refocus a button if the dialog's new content has removed the focused element.
  useLayoutEffect(() => {
    if (!element.current?.matches(':focus-within')) element.current?.querySelector('button')?.focus()
  }, [title, isAsking])
  const askFirst = (event: Event) => {
    if (!loss) return
    event.preventDefault()
    setAsking(true)
  }
  const discard = () => {
    onDiscard?.()
    closeDialog()
  }
  const ignoreRepeat = (event: MouseEvent) => {
    if (!isRepeat(event) || !(event.target as Element).closest('button')) return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    // Intercept the Escape key too, because browsers let a page prevent only the first `cancel` event.
    <dialog
      ref={element}
      class="dialog"
      aria-labelledby={id}
      onCancel={askFirst}
      onKeyDown={(event) => event.key === 'Escape' && askFirst(event)}
      onClickCapture={ignoreRepeat}
    >
      <form onSubmit={submitting(onSubmit)}>
        <div class="dialog-body">
          <h2 id={id} aria-live="polite">
            <Text>{title}</Text>
          </h2>
          {children}
        </div>
        {isAsking && loss ? (
          <div key="loss" class="dialog-buttons">
            <p role="alert">{loss[0]}</p>
            <Button onClick={() => setAsking(false)}>{loss[1]}</Button>
            <Button onClick={discard}>{loss[2]}</Button>
          </div>
        ) : (
          <div key="own" class="dialog-buttons">
            {buttons}
          </div>
        )}
      </form>
    </dialog>
  )
}

import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button, isRepeat, submitting } from '../parts/controls.tsx'
import { Text } from '../parts/text.tsx'
import { unfinished } from '../state/live.ts'
import { closeDialog } from '../state/overlays.ts'
import { useTally } from '../state/use-answer.ts'

/** The question before Escape closes a dialog that holds work, and the words of its two buttons. */
export type Loss = readonly [question: string, stay: string, leave: string]

export const EDIT: Loss = ['Discard what you have typed?', 'Keep editing', 'Discard']

interface DialogProps {
  title: string
  /** The first is the harmless one, and gets the focus unless the dialog has a field. */
  buttons: ComponentChildren
  /** While it is given, Escape and a reload ask first. */
  loss?: Loss | false
  /** The user has chosen to lose the work. */
  onDiscard?: () => void
  onSubmit: () => unknown
  children: ComponentChildren
}

/** A modal form. The browser keeps the focus in it, closes it on Escape, and gives the focus back. */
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
  // The next phase of a dialog may remove the button that had the focus.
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
    // A browser lets a page stop only the first `cancel`, so the key itself is stopped too.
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

import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect, useRef } from 'preact/hooks'
import { submitting } from '../parts/controls.js'
import { Text } from '../parts/text.js'
import { closeDialog } from '../state/overlays.js'

interface DialogProps {
  title: string
  /** The first is the harmless one, and gets the focus unless the dialog has a field. */
  buttons: ComponentChildren
  onSubmit: () => unknown
  children: ComponentChildren
}

/** A modal form. The browser keeps the focus in it, closes it on Escape, and gives the focus back. */
export function Dialog({ title, buttons, onSubmit, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null)
  const id = useId()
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
  }, [title])
  return (
    <dialog ref={element} class="dialog" aria-labelledby={id}>
      <form onSubmit={submitting(onSubmit)}>
        <div class="dialog-body">
          <h2 id={id} aria-live="polite">
            <Text>{title}</Text>
          </h2>
          {children}
        </div>
        <div class="dialog-buttons">{buttons}</div>
      </form>
    </dialog>
  )
}

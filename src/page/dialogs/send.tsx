import { useState } from 'preact/hooks'
import { Button } from '../parts/controls.js'
import { Text } from '../parts/text.js'
import { send } from '../state/actions.js'
import { closeDialog, dialog } from '../state/overlays.js'
import { links } from '../text/address.js'
import { quoted } from '../text/names.js'
import { Dialog } from './dialog.js'

/** Asks for the value that a run waits for, and sends it. */
export function askForValue(workflow: string, id: string, name: string): void {
  dialog.value = <SendDialog workflow={workflow} id={id} name={name} />
}

function SendDialog({ workflow, id, name }: Record<'workflow' | 'id' | 'name', string>) {
  const [text, setText] = useState('')
  const [isInvalid, setInvalid] = useState(false)
  const onSubmit = () => {
    const json = text.trim() || 'null'
    if (!isJson(json)) return setInvalid(true)
    closeDialog()
    return send(workflow, id, name, json)
  }
  const onInput = (typed: string) => {
    setText(typed)
    setInvalid(false)
  }
  const buttons = (
    <>
      <Button onClick={closeDialog}>Close</Button>
      <button type="submit" class="button primary">
        Send value
      </button>
    </>
  )
  return (
    <Dialog title={`Send ${quoted(name)}`} buttons={buttons} onSubmit={onSubmit}>
      <p>
        <Text>{`Run ${quoted(id)} of ${quoted(workflow)} goes on with this value. Only the first value counts.`}</Text>{' '}
        {location.hash !== links.run(workflow, id) && <a href={links.run(workflow, id)}>Show the run</a>}
      </p>
      <label class="field">
        Value, as JSON
        <textarea
          autofocus
          rows={4}
          spellcheck={false}
          autocapitalize="off"
          aria-invalid={isInvalid}
          aria-describedby="value-hint"
          value={text}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
      </label>
      <p id="value-hint" class={isInvalid ? 'hint invalid' : 'hint'} aria-live="polite">
        {isInvalid
          ? 'This is not JSON. Text needs double quotes: "yes".'
          : 'Such as true, "yes" or {"by": "Ada"}. An empty field sends null.'}
      </p>
    </Dialog>
  )
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

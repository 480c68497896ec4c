/** The "Send a value" dialog, for a workflow run that waits in `run.waitFor()` or `run.receive()`. */

import { useState } from 'preact/hooks'
import type { ValueAction } from '../../contract/monitoring/finding.ts'
import type { RunDetail } from '../../http/dashboard/answers.ts'
import { Button } from '../parts/controls.tsx'
import { Facts } from '../parts/layout.tsx'
import { Instant, NameLink, None, Text } from '../parts/text.tsx'
import { send } from '../state/actions.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'
import { useAnswer } from '../state/use-answer.ts'
import { links, urlOf } from '../text/address.ts'
import { findMistake } from '../text/json.ts'
import { quoted } from '../text/names.ts'
import { Dialog } from './dialog.tsx'
import { useSubmit } from './submit.tsx'

const NO_DRAFT = { wait: '', text: '' }
/** The unsent input. It survives closing the dialog, so that the user can look at the run and come back. */
let draft = NO_DRAFT

/** Asks for the value that a run waits for, and sends it. */
export function askForValue(action: ValueAction): void {
  dialog.value = <SendDialog {...action} />
}

function SendDialog(action: ValueAction) {
  const wait = JSON.stringify([action.workflow, action.id, action.instance, action.step])
  const [text, setText] = useState(draft.wait === wait ? draft.text : '')
  const isChoice = action.names.length > 1
  const [name, setName] = useState(isChoice ? undefined : action.names[0])
  const { onSubmit, isBusy, problem, onEdit } = useSubmit(async () => {
    const json = text.trim() || 'null'
    if (findMistake(json)) return 'This is not JSON. Text needs double quotes: "yes".'
    const [result, tone] = await send(action, name ?? '', json)
    if (tone !== 'good') return result
    draft = NO_DRAFT
    notify([result, tone])
    return undefined
  })
  const onInput = (typed: string) => {
    draft = { wait, text: typed }
    setText(typed)
    onEdit()
  }
  const buttons = (
    <>
      <Button onClick={closeDialog}>Close</Button>
      <button type="submit" class="button primary" aria-disabled={isBusy}>
        {isChoice && name !== undefined ? <Text>{`Send ${quoted(name)}`}</Text> : 'Send value'}
      </button>
    </>
  )
  return (
    <Dialog title="Send a value" buttons={buttons} onSubmit={onSubmit}>
      <Wait {...action} />
      {isChoice && (
        <fieldset class="choices">
          <legend>Which value?</legend>
          {action.names.map((each) => (
            <label key={each}>
              <input type="radio" name="name" required checked={each === name} onChange={() => setName(each)} />{' '}
              <Text>{each}</Text>
            </label>
          ))}
        </fieldset>
      )}
      <label class="field">
        Value, as JSON
        <textarea
          autofocus={!isChoice}
          rows={4}
          spellcheck={false}
          autocapitalize="off"
          aria-describedby="value-hint"
          value={text}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
      </label>
      {problem}
      <p id="value-hint" class="hint">
        {'Such as true, "yes" or {"by": "Ada"}. An empty field sends null.'}
      </p>
    </Dialog>
  )
}

/**
 * Shows the run, the value's name and the timeout of the wait. The expected type cannot be shown, because only the
 * workflow's code knows it.
 */
function Wait({ verb, workflow, id, instance, step: stepName, names }: ValueAction) {
  const { data } = useAnswer<RunDetail>(urlOf(['workflows', workflow, 'run'], { id }))
  const isReplaced = data !== undefined && data.status.instance !== instance
  const step = isReplaced ? undefined : data?.status.steps.findLast(({ name }) => name === stepName)
  const [run, href] = [`${workflow} › ${id}`, links.run(workflow, id)]
  const deadline = step?.until === undefined ? 'Never' : <Instant at={step.until} />
  return (
    <>
      <Facts
        facts={[
          ['Run', location.hash === href ? run : <NameLink key="run" href={href} name={run} />],
          ['Waits for', names.length === 1 ? names[0] : undefined],
          ['Times out', step && !step.isOver ? deadline : <None key="none" />],
        ]}
      />
      {isReplaced || step?.isOver || step?.isValuePending || data?.status.isCancelPending ? (
        <p class="invalid" role="status">
          The run does not wait for this value any more.
        </p>
      ) : (
        <p>
          Only the first value is used. Millrace does not check its type, so see what the workflow does with the result
          of <code>{verb === 'send' ? 'run.waitFor()' : 'run.receive()'}</code>.
        </p>
      )}
    </>
  )
}

/** Sends a new message to a queue. After a refusal the dialog stays open. */
import { useState } from 'preact/hooks'
import type { Enqueued } from '../../contract/queue.js'
import { Button } from '../parts/controls.js'
import { Text } from '../parts/text.js'
import { describeFailure } from '../state/actions.js'
import { post, type RequestError } from '../state/api.js'
import { goTo } from '../state/navigation.js'
import { closeDialog, dialog, notify } from '../state/overlays.js'
import { links, urlOf } from '../text/address.js'
import { findMistake, withJson } from '../text/json.js'
import { queueTitle, quoted, quotedInFull } from '../text/names.js'
import { Dialog, EDIT } from './dialog.js'

export function askForMessage(queue: string): void {
  dialog.value = <EnqueueDialog queue={queue} />
}

/** `crypto.randomUUID` is missing on a page without TLS. */
function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(10))
  return `manual-${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

function EnqueueDialog({ queue }: { queue: string }) {
  // All tries of one dialog have one id. So a try whose answer was lost stores no second message.
  const [ownId] = useState(randomId)
  const [fields, setFields] = useState({ payload: '', id: '', key: '' })
  const [problem, setProblem] = useState<string>()
  const [isBusy, setBusy] = useState(false)
  const field = (name: keyof typeof fields) => ({
    value: fields[name],
    spellcheck: false,
    autocapitalize: 'off' as const,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => {
      setFields((before) => ({ ...before, [name]: currentTarget.value }))
      setProblem(undefined)
    },
  })
  const enqueue = async (): Promise<string | undefined> => {
    const id = fields.id.trim() || ownId
    const body = withJson({ id, key: fields.key.trim() || undefined }, 'payload', fields.payload)
    const { status } = await post<Enqueued>(urlOf(['queues', queue, 'push']), body)
    if (status === 'duplicate' && id !== ownId)
      return `The queue has had a message ${quoted(id)} already. Nothing changed.`
    notify(
      status === 'duplicate'
        ? ['Your earlier try has enqueued the message. Nothing changed.', 'warning']
        : [`Message ${quoted(id)} is enqueued.`, 'good'],
    )
    goTo(links.message(queue, id))
    return undefined
  }
  const onSubmit = async () => {
    if (isBusy) return
    const opened = dialog.value
    setBusy(true)
    const refusal =
      findMistake(fields.payload) ?? (await enqueue().catch((error: RequestError) => describeFailure(error)[0]))
    setBusy(false)
    if (dialog.value === opened) setProblem(refusal)
    else if (refusal) notify([refusal, 'alarm'])
  }
  const buttons = (
    <>
      <Button onClick={closeDialog}>Close</Button>
      <button type="submit" class="button primary" aria-disabled={isBusy}>
        Send message
      </button>
    </>
  )
  return (
    <Dialog
      title={`Send a message to ${quotedInFull(queueTitle(queue))}`}
      buttons={buttons}
      loss={fields.payload !== '' && EDIT}
      onSubmit={onSubmit}
    >
      <label class="field">
        Payload, as JSON
        <textarea autofocus rows={6} {...field('payload')} />
      </label>
      <label class="field">
        Id
        <input placeholder="A new one" {...field('id')} />
      </label>
      <label class="field">
        Key
        <input placeholder="None" {...field('key')} />
      </label>
      {problem && (
        <p class="invalid" role="alert">
          <Text>{problem}</Text>
        </p>
      )}
      <p class="hint">
        The dashboard checks no schema. If two people send the same id, the queue keeps only the first.
      </p>
    </Dialog>
  )
}

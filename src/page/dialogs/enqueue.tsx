/** Sends a new message to a queue. */
import { useState } from 'preact/hooks'
import type { Enqueued } from '../../contract/api/queue.ts'
import { Button } from '../parts/controls.tsx'
import { DropWarning } from '../parts/drops.tsx'
import { tellingDrops } from '../state/actions.ts'
import { post } from '../state/api.ts'
import { goTo } from '../state/navigation.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'
import { links, urlOf } from '../text/address.ts'
import { findMistake, withJson } from '../text/json.ts'
import { queueTitle, quoted, quotedInFull } from '../text/names.ts'
import { Dialog, EDIT } from './dialog.tsx'
import { useSubmit } from './submit.tsx'

/** By queue. What was typed outlasts its dialog, until it is sent or discarded. */
const drafts = new Map<string, ReturnType<typeof newDraft>>()

export function askForMessage(queue: string): void {
  dialog.value = <EnqueueDialog queue={queue} />
}

/** `crypto.randomUUID` is missing on a page without TLS. */
function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(10))
  return `manual-${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

/** All tries of one draft have one id. So a try whose answer was lost stores no second message. */
function newDraft() {
  return { ownId: randomId(), payload: '', id: '', key: '', priority: '', delay: '' }
}

function EnqueueDialog({ queue }: { queue: string }) {
  const [fields, setFields] = useState(() => drafts.get(queue) ?? newDraft())
  const { ownId } = fields
  const field = (name: keyof typeof fields) => ({
    value: fields[name],
    spellcheck: false,
    autocapitalize: 'off' as const,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => {
      const typed = { ...(drafts.get(queue) ?? fields), [name]: currentTarget.value }
      drafts.set(queue, typed)
      setFields(typed)
      onEdit()
    },
  })
  const enqueue = async (): Promise<string | undefined> => {
    const id = fields.id.trim() || ownId
    const [priority, delayMs] = [Number(fields.priority), Math.round(1000 * Number(fields.delay))]
    const body = withJson({ id, key: fields.key.trim() || undefined, priority, delayMs }, 'payload', fields.payload)
    const { status } = await post<Enqueued>(urlOf(['queues', queue, 'push']), body)
    if (status === 'duplicate' && id !== ownId)
      return `The queue has had a message ${quoted(id)} already. Nothing changed.`
    notify(
      status === 'duplicate'
        ? ['Your earlier try has enqueued the message. Nothing changed.', 'warning']
        : [`Message ${quoted(id)} is enqueued.`, 'good'],
    )
    drafts.delete(queue)
    goTo(links.message(queue, id))
    return undefined
  }
  const { onSubmit, isBusy, problem, onEdit } = useSubmit(
    async () => findMistake(fields.payload) ?? tellingDrops(queue, enqueue),
  )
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
      onDiscard={() => drafts.delete(queue)}
      onSubmit={onSubmit}
    >
      <label class="field">
        Payload, as JSON
        <textarea autofocus rows={6} {...field('payload')} />
      </label>
      <div class="fields">
        <label class="field">
          Id
          <input placeholder="A new one" {...field('id')} />
        </label>
        <label class="field">
          Key
          <input placeholder="None" {...field('key')} />
        </label>
        <label class="field">
          Priority
          <input type="number" min="0" max="65535" placeholder="0, the most urgent" {...field('priority')} />
        </label>
        <label class="field">
          Delay, in seconds
          <input type="number" min="0" max="1000000000" step="any" placeholder="None" {...field('delay')} />
        </label>
      </div>
      <DropWarning queue={queue} />
      {problem}
      <p class="hint">
        The dashboard checks no schema. If two people send the same id, the queue keeps only the first.
      </p>
    </Dialog>
  )
}

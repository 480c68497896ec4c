/** The "Send a message" dialog, which enqueues a JSON payload. The queue view opens it. */
import { useState } from 'preact/hooks'
import type { Enqueued } from '../../contract/api/queue.ts'
import { Button } from '../parts/controls.tsx'
import { DropWarning } from '../parts/drops.tsx'
import { tellingDrops } from '../state/actions.ts'
import { post, type RequestError } from '../state/api.ts'
import { goTo } from '../state/navigation.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'
import { links, urlOf } from '../text/address.ts'
import { findMistake, withJson } from '../text/json.ts'
import { queueTitle, quoted, quotedInFull } from '../text/names.ts'
import { Dialog, EDIT } from './dialog.tsx'
import { useSubmit } from './submit.tsx'

/** Makes the push fail if the queue was removed while the dialog was open, instead of recreating the queue. */
const ONLY_IF_IT_EXISTS = { 'if-match': '*' }

/** The unsent input for each queue. It survives closing the dialog, until it is sent or discarded. */
const drafts = new Map<string, ReturnType<typeof newDraft>>()

export function askForMessage(queue: string): void {
  dialog.value = <EnqueueDialog queue={queue} />
}

/** Generates a message id. It avoids `crypto.randomUUID`, which is unavailable on pages without HTTPS. */
function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(10))
  return `manual-${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

/**
 * Creates an empty form. `tries` maps the content of each unconfirmed request to the id that it used. Resending the
 * same content then cannot create a duplicate, while edited content gets a new id.
 */
function newDraft() {
  return { tries: new Map<string, string>(), payload: '', id: '', key: '', priority: '', delay: '' }
}

function describeDuplicate(id: string, wasTried: boolean): string {
  const doubt = wasTried
    ? ' That may be from your earlier request, or it may be another message: look it up by its id.'
    : ''
  return `The queue has had a message ${quoted(id)} already.${doubt} Nothing changed.`
}

function EnqueueDialog({ queue }: { queue: string }) {
  const [fields, setFields] = useState(() => drafts.get(queue) ?? newDraft())
  const { tries, ...typed } = fields
  const field = (name: keyof typeof typed) => ({
    value: fields[name],
    spellcheck: false,
    autocapitalize: 'off' as const,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => {
      const edited = { ...(drafts.get(queue) ?? fields), [name]: currentTarget.value }
      drafts.set(queue, edited)
      setFields(edited)
      onEdit()
    },
  })
  const enqueue = async (): Promise<string | undefined> => {
    const content = JSON.stringify(typed)
    const typedId = fields.id.trim()
    const id = typedId || (tries.get(content) ?? randomId())
    const [priority, delayMs] = [Number(fields.priority), Math.round(1000 * Number(fields.delay))]
    const body = withJson({ id, key: fields.key.trim() || undefined, priority, delayMs }, 'payload', fields.payload)
    const { status } = await post<Enqueued>(urlOf(['queues', queue, 'push']), body, ONLY_IF_IT_EXISTS).catch(
      (error: RequestError) => {
        if (error.isInDoubt) tries.set(content, id)
        throw error
      },
    )
    // A duplicate of a generated id must be an earlier request of this dialog. An id that the user typed may belong to
    // any message.
    if (status === 'duplicate' && typedId) return describeDuplicate(id, [...tries.values()].includes(id))
    notify(
      status === 'duplicate'
        ? ['Your earlier request already enqueued the message. Nothing changed.', 'warning']
        : [`Message ${quoted(id)} is enqueued.`, 'good'],
    )
    const others = [...tries.values()].filter((other) => other !== id).map((other) => quoted(other))
    if (others.length > 0)
      notify([
        `An earlier request with a different payload may also have been enqueued: ${others.join(', ')}.`,
        'warning',
      ])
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
        The dashboard does not validate the payload against a schema. If two people send the same id, the queue keeps
        only the first.
      </p>
    </Dialog>
  )
}

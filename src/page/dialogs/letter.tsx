/**
 * The dialog that requeues one dead letter with an edited payload. It also returns a dead letter that
 * `deadLetter({ to })` has moved to the queue in which it failed. The message view opens it.
 */
import { useState } from 'preact/hooks'
import { isTransformed } from '../../contract/reserved/origin.ts'
import type { Content, DeadStep, Message } from '../../http/dashboard/answers.ts'
import { Button } from '../parts/controls.tsx'
import { Facts } from '../parts/layout.tsx'
import { Text } from '../parts/text.tsx'
import { post } from '../state/api.ts'
import { goTo } from '../state/navigation.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'
import { links, urlOf } from '../text/address.ts'
import { sentence } from '../text/format.ts'
import { findMistake, layOut, withJson } from '../text/json.ts'
import { queueTitle, quoted } from '../text/names.ts'
import { describeLeft } from '../text/results.ts'
import { Dialog, EDIT } from './dialog.tsx'
import { useSubmit } from './submit.tsx'

interface Letter {
  /** The queue that currently holds the dead letter. `id` is its id in that queue. */
  queue: string
  id: string
  /**
   * The queue and the id with which the message failed, if `deadLetter({ to })` has moved it since. Without an origin,
   * the dead letter is requeued in `queue`.
   */
  origin: Message['origin']
  /** The payload that the user may edit. */
  payload?: Content
  headers?: Message['headers']
  /** When the displayed message was dead-lettered. A later dead letter with the same id is not changed. */
  diedUntil: number | undefined
  isHomeGone?: true | undefined
}

/**
 * The unsaved payload edit. It survives closing the dialog, because if the message has been dead-lettered again, only a
 * newly opened dialog can save it.
 */
let draft: { readonly letter: string; readonly text: string | undefined } | undefined

export function confirmLetter(letter: Letter): void {
  dialog.value = <LetterDialog {...letter} />
}

/** Shows the full names of both queues. The target comes from a message header, so the user must check it. */
export function Way({ from, to }: Record<'from' | 'to', string>) {
  return <Facts facts={Object.entries({ 'From queue': queueTitle(from), 'To queue': queueTitle(to) })} />
}

export function GoneHome({ queue }: { queue: string }) {
  const text =
    `This store has no queue ${quoted(queueTitle(queue))}, so sending the message back creates that queue, with the ` +
    'default settings. If that queue is in another store, use millrace retry --from-url instead.'
  return (
    <p class="invalid">
      <Text>{text}</Text>
    </p>
  )
}

function LetterDialog(letter: Letter) {
  const { queue, origin, payload } = letter
  const doubt = findDoubt(letter)
  const [original] = useState(() => payload && editable(payload))
  const name = JSON.stringify([origin?.queue ?? queue, origin?.id ?? letter.id, original])
  const [text, setText] = useState(draft?.letter === name ? draft.text : original)
  const { onSubmit, isBusy, problem, onEdit } = useSubmit(async () => {
    const json = text?.replace(/^\uFEFF/, '')
    const refusal = (json === undefined ? undefined : findMistake(json)) ?? (await requeue(letter, json))
    if (refusal === undefined) draft = undefined
    return refusal
  })
  const buttons = (
    <>
      <Button onClick={closeDialog}>Close</Button>
      <button type="submit" class="button primary" aria-disabled={isBusy}>
        {payload ? `Save and ${origin ? 'send back' : 'requeue'}` : 'Send back'}
      </button>
    </>
  )
  return (
    <Dialog
      title={payload ? 'Edit the payload' : 'Send back 1 dead letter?'}
      buttons={buttons}
      loss={text !== original && EDIT}
      onDiscard={() => {
        draft = undefined
      }}
      onSubmit={onSubmit}
    >
      {origin && <Way from={queue} to={origin.queue} />}
      {origin && letter.isHomeGone && <GoneHome queue={origin.queue} />}
      {doubt && <p class="invalid">{doubt}</p>}
      {payload && (
        <label class="field">
          Payload, as JSON
          <textarea
            autofocus
            rows={9}
            spellcheck={false}
            autocapitalize="off"
            value={text}
            onInput={({ currentTarget }) => {
              draft = { letter: name, text: currentTarget.value }
              setText(currentTarget.value)
              onEdit()
            }}
          />
        </label>
      )}
      {problem}
      <p class="hint">
        The message keeps its id, key, priority and headers, and restarts with attempt 1.
        {payload &&
          ' It loses its old payload and its cursor. The dashboard does not validate the payload against a schema.'}
      </p>
    </Dialog>
  )
}

/** Returns a warning if the payload in the editor may differ from the payload that the original queue had stored. */
function findDoubt({ origin, payload, headers }: Letter): string | undefined {
  const advice = 'Write the payload as its producer would enqueue it.'
  if (isTransformed({ headers })) return `A schema or a codec has changed this payload. ${advice}`
  if (!origin || !payload || payload.format === 'json') return undefined
  return `This text may be encoded with the codec of the dead-letter queue, not of the original queue. ${advice}`
}

function editable({ format, text }: Content): string {
  return format === 'json' ? layOut(text).reduce((all, token) => all + token.text, '') : text
}

/**
 * Requeues the dead letter, or returns it to its original queue. Resolves to the reason if it could not, and otherwise
 * to `undefined`.
 */
async function requeue(
  { queue, id, origin, diedUntil, isHomeGone }: Letter,
  json: string | undefined,
): Promise<string | undefined> {
  const home = origin ?? { queue, id }
  const selection = { ids: [id], from: origin && queue, diedUntil, create: isHomeGone }
  const body = json === undefined ? selection : withJson({ ...selection, hasPayload: true }, 'payload', json)
  const { count, left = [], warning } = await post<DeadStep>(urlOf(['queues', home.queue, 'requeue-dead']), body)
  if (count === 0) return describeLeft(left) || 'This dead letter was requeued or purged meanwhile. Nothing changed.'
  notify([`Message ${quoted(home.id)} is back in ${quoted(queueTitle(home.queue))}, with attempt 1.`, 'good'])
  if (warning) notify([sentence(warning), 'warning'])
  if (origin) goTo(links.message(origin.queue, origin.id))
  return undefined
}

/**
 * The dashboard's view of one message: an explanation of its state, its errors, payload, result, log and headers, and
 * the actions for it.
 */

import { useRef, useState } from 'preact/hooks'
import type { LogLine } from '../../../contract/driver/driver.ts'
import { FOLLOW_UP, STEP } from '../../../contract/reserved/names.ts'
import { isPartsProgress } from '../../../contract/reserved/parts-progress.ts'
import { adviseOnGoneLetter, adviseOnRemovedLetter } from '../../../diagnosis/dead/advice.ts'
import { seenOf } from '../../../diagnosis/seen.ts'
import type { Message, MessageDetail } from '../../../http/dashboard/answers.ts'
import { confirmCancel, confirmPurge, confirmRerun, confirmRetry } from '../../dialogs/confirm.tsx'
import { confirmLetter } from '../../dialogs/letter.tsx'
import { Code, describeContent, Stack, Stored } from '../../parts/code.tsx'
import { Action, LinkButton } from '../../parts/controls.tsx'
import { Why } from '../../parts/findings.tsx'
import { Card, type Fact, Facts, Heading } from '../../parts/layout.tsx'
import { Empty, Loaded } from '../../parts/states.tsx'
import { Badge, Instant, NameLink, withLines } from '../../parts/text.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { links, trailTo, urlOf } from '../../text/address.ts'
import { count, dateAndTime, duration, timeOfDay } from '../../text/format.ts'
import { type Label, MESSAGE_STATES } from '../../text/labels.ts'
import { asShown, nameOfMessage } from '../../text/letters.ts'
import { queueTitle, quoted } from '../../text/names.ts'
import { LetterSearch } from './letter-search.tsx'
import { ProgressBar } from './progress.tsx'

const RETRY_VERBS: Partial<Record<Message['state'], string>> = { delayed: 'Run now', claimed: 'Retry', dead: 'Requeue' }

const GONE: Label = ['Dead, letter gone', 'note']

export function MessageView({ queue, id, number }: { queue: string; id: string; number: string | undefined }) {
  const answer = useAnswer<MessageDetail>(urlOf(['queues', queue, 'message'], { id, number }))
  const wasWaitingLetter = useRef(false)
  const fresh = answer.error ? undefined : answer.steady && asRemovedLetter(answer.steady, wasWaitingLetter.current)
  const state = number === undefined ? fresh?.explanation.state : undefined
  const lastName = useRef<string | undefined>(undefined)
  if (fresh?.message) lastName.current = nameOfMessage(fresh.message)
  if (fresh?.message) wasWaitingLetter.current = !!fresh.message.origin && fresh.message.state === 'ready'
  const [letter, setLetter] = useState<'found' | 'gone'>()
  const isOtherId = state === 'unknown' && letter === 'found'
  const isGone = state === 'dead-elsewhere' && letter === 'gone'
  return (
    <>
      <Heading
        title={lastName.current ?? id}
        trail={trailTo(queue)}
        badge={fresh && !isOtherId && <Badge label={isGone ? GONE : labelOf(fresh)} />}
      >
        {fresh?.message && !('cancelRequested' in fresh.explanation) && (
          <Actions queue={queue} message={fresh.message} takesJson={fresh.takesJson} isHomeGone={fresh.isHomeGone} />
        )}
        {state === 'unknown' && !isOtherId && (
          <LinkButton href={links.deadLetters(queue, { search: id })}>Search dead letters</LinkButton>
        )}
      </Heading>
      <Loaded answer={answer}>
        {(_, detail) => (
          <>
            {!isOtherId && (isGone ? <Gone {...detail} /> : <Reason {...(fresh ?? detail)} />)}
            {(state === 'unknown' || state === 'dead-elsewhere') && (
              <LetterSearch
                {...{ queue, id }}
                mayOpen={!lastName.current}
                holder={detail.holder}
                onResult={setLetter}
              />
            )}
            {detail.message && <Body queue={queue} stored={detail.message} takesJson={detail.takesJson} />}
          </>
        )}
      </Loaded>
    </>
  )
}

function Gone({ explanation, holder = '' }: MessageDetail) {
  if (explanation.state !== 'dead-elsewhere') return null
  const advice = adviseOnGoneLetter(explanation.reason, holder, explanation.endedAt)
  return <Why subject="This message" advice={advice} tone={GONE[1]} />
}

/**
 * The store records the removal of a dead letter that `deadLetter({ to })` has moved as a cancel. If this view has
 * shown the message as such a dead letter before, it is now shown as "removed" instead of "cancelled". The server tries
 * to infer the same from the queue's other messages, but cannot once the last dead letter is gone.
 */
function asRemovedLetter(detail: MessageDetail, wasWaitingLetter: boolean): MessageDetail {
  const { explanation } = detail
  if (!wasWaitingLetter || explanation.state !== 'cancelled') return detail
  return { ...detail, advice: adviseOnRemovedLetter(explanation.endedAt), isRemovedLetter: true }
}

function labelOf({ explanation, message, isRemovedLetter }: MessageDetail): Label {
  if (isRemovedLetter) return ['Letter removed', 'note']
  if ('cancelRequested' in explanation) return ['Cancelling', 'warning']
  return MESSAGE_STATES[message?.origin && asShown(message).state === 'dead' ? 'dead' : explanation.state]
}

function Reason(detail: MessageDetail) {
  const { message, advice } = detail
  return (
    <Why
      subject="This message"
      advice={advice}
      tone={labelOf(detail)[1]}
      except={message?.origin && !message.endedAt ? ['retry', 'cancel', 'send-back'] : ['retry', 'cancel']}
    />
  )
}

interface ActionsProps {
  queue: string
  message: Message
  takesJson: boolean
  isHomeGone: true | undefined
}

function Actions({ queue, message, takesJson, isHomeGone }: ActionsProps) {
  const { id, state, number, origin } = message
  // A follow-up (a newer version of a running message, enqueued with `ifExists: 'again'`) gets no "Run now" button,
  // because it waits for another message to finish, not for a time.
  const seen = id.startsWith(FOLLOW_UP) ? undefined : seenOf(message)
  if (number !== undefined)
    return id.startsWith(STEP) ? null : (
      <Action icon="retry" onClick={() => confirmRerun(queue, id, number)}>
        Run again
      </Action>
    )
  return (
    <>
      {state === 'dead' || origin ? (
        <Action icon="trash" onClick={() => confirmPurge(queue, message)}>
          Purge
        </Action>
      ) : (
        <Action icon="close" onClick={() => confirmCancel(queue, id, message.enqueuedAt)}>
          Cancel
        </Action>
      )}
      <LetterActions {...{ queue, message, takesJson, isHomeGone }} />
      {seen && (
        <Action
          icon={state === 'delayed' ? 'play' : 'retry'}
          look="primary"
          onClick={() => confirmRetry(queue, id, seen, nameOfMessage(message))}
        >
          {RETRY_VERBS[state]}
          {origin && ' here'}
        </Action>
      )}
    </>
  )
}

/**
 * Returns the original queue and id to which a dead letter that `deadLetter({ to })` has moved can be returned. That is
 * not possible while a worker has claimed it, nor for the failed rows of a message that an operator such as
 * `flatMapPayload` has split.
 */
function wayBackOf({ origin, state }: Message): Message['origin'] {
  return origin?.part === undefined && state !== 'claimed' ? origin : undefined
}

/** Whether the message is a dead letter whose payload the JSON editor can handle. */
function isRepairable(message: Message, takesJson: boolean): boolean {
  const { state, payload } = message
  return takesJson && payload?.format !== 'base64' && (wayBackOf(message) !== undefined || state === 'dead')
}

function LetterActions({ queue, message, takesJson, isHomeGone }: ActionsProps) {
  const { id, state, payload, headers } = message
  const origin = wayBackOf(message)
  const diedUntil = origin ? message.enqueuedAt : message.deadAt
  const isEditable = payload && !payload.isCut && isRepairable(message, takesJson)
  return (
    <>
      {isEditable && (
        <Action onClick={() => confirmLetter({ queue, id, origin, payload, headers, diedUntil, isHomeGone })}>
          Edit payload
        </Action>
      )}
      {origin && (
        <Action
          icon="retry"
          look={RETRY_VERBS[state] ? undefined : 'primary'}
          onClick={() => confirmLetter({ queue, id, origin, diedUntil, isHomeGone })}
        >
          Send back
        </Action>
      )}
    </>
  )
}

function Body({ queue, stored, takesJson }: { queue: string; stored: Message; takesJson: boolean }) {
  const message = asShown(stored)
  const { errors, payload, progress, cursor, result, log, headers = {} } = message
  const headerFacts = Object.entries(headers)
  return (
    <div class="columns top">
      <div class="stack">
        {errors.length > 0 && <Errors {...message} />}
        <Card title="Payload" hint={payload && describeContent(payload)}>
          {payload?.isCut && isRepairable(stored, takesJson) && <p class="card-note">It is too large to edit here.</p>}
          {payload ? (
            <Stored content={payload} />
          ) : (
            <Empty icon="lock" title="This server hides payloads and headers" />
          )}
        </Card>
        {result && (
          <Card title="Result" hint={describeContent(result)}>
            <Stored content={result} />
          </Card>
        )}
        {cursor && (
          <Card title="Cursor" hint="The next delivery resumes from this cursor">
            <Stored content={cursor} />
          </Card>
        )}
        {log && <Log lines={log} />}
        {progress && !isPartsProgress(progress.text) && (
          <Card title="Progress">
            <ProgressBar {...progress} />
            <Stored content={progress} />
          </Card>
        )}
      </div>
      <div class="stack">
        <Card title="Details">
          <Facts facts={factsOf(queue, stored)} />
        </Card>
        {payload && (
          <Card title="Headers" class="headers">
            {headerFacts.length > 0 ? (
              <Facts facts={headerFacts} />
            ) : (
              <p class="card-note">This message has no headers.</p>
            )}
          </Card>
        )}
      </div>
    </div>
  )
}

function factsOf(queue: string, stored: Message): Fact[] {
  const { state, attempt, priority, key, consumer, id, origin, ...instants } = asShown(stored)
  const isAsRouted = state !== stored.state
  const instant = (at: number | undefined) => (at === undefined ? undefined : <Instant at={at} />)
  const { claimedAt, endedAt } = instants
  return [
    ['Failed in', origin && <NameLink key="home" href={links.queue(origin.queue)} name={queueTitle(origin.queue)} />],
    [state === 'dead' || endedAt ? 'Attempts' : 'Attempt', count(attempt)],
    [
      `Attempts in ${quoted(queueTitle(origin?.queue ?? ''))}`,
      origin && !isAsRouted ? count(origin.attempts) : undefined,
    ],
    ['Priority', count(priority)],
    ['Key', key],
    ['Consumer', consumer],
    ['Enqueued', isAsRouted ? undefined : instant(instants.enqueuedAt)],
    ['Due', instant(instants.dueAt)],
    ['Claimed', instant(claimedAt)],
    ['Ended', instant(endedAt)],
    ['Took', claimedAt && endedAt && took(endedAt - claimedAt)],
    ['Died', instant(instants.deadAt)],
    [`Id in ${quoted(queueTitle(queue))}`, origin && id],
  ]
}

function took(ms: number): string {
  return ms < 1000 ? `${count(Math.max(0, ms))} ms` : duration(ms)
}

function Log({ lines }: { lines: readonly LogLine[] }) {
  return (
    <Card title="Log" hint={lines.length > 1 && 'The oldest first'}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long log scrolls in its box, and the keyboard must reach it */}
      <ol class="code log" tabIndex={0}>
        {lines.map(({ at, attempt, text }, index) => (
          <li key={index}>
            <span title={dateAndTime(at)}>{`${timeOfDay(at)}  attempt ${attempt}`}</span>
            <div>{withLines(text)}</div>
          </li>
        ))}
      </ol>
    </Card>
  )
}

function Errors({ errors, stack }: Message) {
  const [last = '', ...earlier] = errors.toReversed()
  return (
    <Card title="Errors" hint={errors.length > 1 && 'The latest first'} class="errors">
      <Code text={last} />
      {stack && <Stack stack={stack} />}
      {earlier.map((error, index) => (
        <Code key={index} text={error} />
      ))}
    </Card>
  )
}

/**
 * The table of messages that the queue view and the search results use. It shows only the columns for which some
 * message has a value.
 */
import { useRef } from 'preact/hooks'
import type { Message, MessageState } from '../../../http/dashboard/answers.ts'
import { Table } from '../../parts/table.tsx'
import { Badge, NameLink, Snippet, When } from '../../parts/text.tsx'
import { useAbout } from '../../state/about.ts'
import { links } from '../../text/address.ts'
import { count } from '../../text/format.ts'
import { MESSAGE_STATES } from '../../text/labels.ts'
import { asShown, nameOfMessage } from '../../text/letters.ts'
import { queueTitle } from '../../text/names.ts'
import { Progress } from './progress.tsx'

const INSTANTS = {
  ready: ['Enqueued', 'enqueuedAt'],
  delayed: ['Due', 'dueAt'],
  claimed: ['Since', 'claimedAt'],
  dead: ['Died', 'deadAt'],
  finished: ['Ended', 'endedAt'],
} as const

interface MessageTableProps {
  queue: string
  messages: readonly Message[]
  /** The state of all listed messages. Absent if they may have different states. */
  state?: MessageState | undefined
}

export function MessageTable({ queue, messages: stored, state }: MessageTableProps) {
  const { hidesPayloads } = useAbout()
  const messages = stored.map(asShown)
  const areDead = messages.every((message) => message.state === 'dead')
  const [title, instant] = INSTANTS[areDead && state !== 'finished' ? 'dead' : (state ?? 'ready')]
  const hasKeys = useEver(messages.some(({ key }) => key !== undefined))
  const hasErrors = useEver(hidesPayloads || messages.some(({ errors, origin }) => errors.length > 0 || origin))
  const hasOrigins = useEver(messages.some(({ origin }) => origin))
  const hasResults = useEver(messages.some(({ result }) => result !== undefined))
  const hasProgress = useEver(messages.some(({ progress, parts }) => progress ?? parts))
  const hasPriorities = useEver(messages.some(({ priority }) => priority !== 0))
  return (
    <Table
      label="Messages"
      rows={messages}
      keyOf={rowKeyOf}
      columns={[
        {
          title: 'Id',
          width: 'wide',
          cell: ({ id, number, origin }) => <MessageLink {...{ queue, id, number, origin }} />,
        },
        hasOrigins && {
          title: 'Failed in',
          width: 'medium',
          cell: ({ origin }) => <Snippet text={origin && queueTitle(origin.queue)} />,
        },
        (!state || state === 'finished') && {
          title: 'State',
          width: 'medium',
          cell: ({ state }) => <Badge label={MESSAGE_STATES[state]} />,
        },
        hasKeys && { title: 'Key', cell: ({ key }) => <Snippet text={key} /> },
        !hidesPayloads && { title: 'Payload', cell: ({ payload }) => <Snippet text={payload?.text} /> },
        hasProgress && { title: 'Progress', cell: (message) => <Progress {...message} /> },
        hasResults && { title: 'Result', cell: ({ result }) => <Snippet text={result?.text} /> },
        state === 'claimed' && {
          title: 'Consumer',
          width: 'wide',
          cell: ({ consumer }) => <Snippet text={consumer} />,
        },
        hasErrors && {
          title: 'Last error',
          cell: ({ errors, origin }) => <Snippet text={errors.at(-1) ?? origin?.reason} />,
        },
        state === 'ready' &&
          hasPriorities && {
            title: 'Priority',
            width: 'narrow',
            look: 'number',
            cell: ({ priority }) => count(priority),
          },
        { title: areDead ? 'Attempts' : 'Attempt', width: 'narrow', look: 'number', cell: ({ attempt }) => attempt },
        { title, width: 'medium', look: 'number', cell: (message) => <When at={message[instant]} /> },
      ]}
    />
  )
}

export function rowKeyOf({ id, state, number }: Message): string {
  return `${number ?? state} ${id}`
}

/**
 * Returns `true` once `isTrue` has ever been `true`, so that a column does not appear and disappear with each refresh.
 */
function useEver(isTrue: boolean): boolean {
  const was = useRef(false)
  was.current ||= isTrue
  return was.current
}

interface MessageLinkProps {
  queue: string
  id: string
  number?: number | undefined
  origin?: Message['origin']
}

export function MessageLink({ queue, id, number, origin }: MessageLinkProps) {
  return <NameLink href={links.message(queue, id, number)} name={nameOfMessage({ id, origin })} isId />
}

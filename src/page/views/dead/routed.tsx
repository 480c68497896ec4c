/**
 * The cards for dead letters that `deadLetter({ to })` has moved to another queue. They appear in the dead-letter views
 * of both the original queue and the holding queue.
 */
import type { DeadGroups, RoutedLetters } from '../../../http/dashboard/answers.ts'
import { Card } from '../../parts/layout.tsx'
import { Loaded, NoneFound } from '../../parts/states.tsx'
import { Text } from '../../parts/text.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { links, urlOf } from '../../text/address.ts'
import { counted } from '../../text/format.ts'
import { queueTitle, quoted } from '../../text/names.ts'
import { BulkButtons, Group, selectionOf } from './group.tsx'

interface RoutedCardProps {
  title: string
  holder: string
  letters: RoutedLetters
  /** The view's error filter, if any. */
  text: string | undefined
  /** The other queues in the view that hold dead letters of the same original queue. */
  others?: readonly string[]
}

export function RoutedCard({ title, holder, letters, text, others = [] }: RoutedCardProps) {
  const { origin, areRows, count, isCut, groups, ungrouped, diedUntil } = letters
  const seen = { from: holder, diedUntil }
  return (
    <Card
      title={title}
      hint={`${isCut ? 'at least ' : ''}${counted(count, areRows ? 'row' : 'dead letter')}`}
      tools={!areRows && <BulkButtons queue={origin} selection={{ ...selectionOf(text), ...seen }} others={others} />}
    >
      {areRows && (
        <p class="card-note">
          A row that setAside has moved here is only a part of its message, so it cannot be sent back. Import the row
          again.
        </p>
      )}
      <ul class="groups">
        {groups.map((group) => (
          <Group key={group.error} queue={holder} origin={origin} group={group}>
            {!areRows && !text && <BulkButtons queue={origin} selection={{ error: group.error, ...seen }} />}
          </Group>
        ))}
      </ul>
      {ungrouped && (
        <p class="card-note">
          Not shown: {counted(ungrouped, 'more dead letter')} with other errors. Use the filter to find them.
        </p>
      )}
    </Card>
  )
}

/**
 * Warns that only some of the dead letters that `deadLetter({ to })` has moved into this queue were read. Links to the
 * view of each queue in which they failed, because that view shows all dead letters from that queue.
 */
export function OtherHomes({ homes }: { homes: readonly string[] }) {
  return (
    <Card title="Not all letters were read">
      <p class="card-note">
        Open a queue to see all of its dead letters:{' '}
        {homes.map((home, index) => (
          <span key={home}>
            {index > 0 && ', '}
            <a href={links.deadLetters(home)}>
              <Text>{queueTitle(home)}</Text>
            </a>
          </span>
        ))}
      </p>
    </Card>
  )
}

/** Loads and shows the dead letters of `queue` that `deadLetter({ to })` has moved to the queue `holder`. */
export function HeldCard({ queue, ...card }: { queue: string } & Omit<RoutedCardProps, 'title' | 'letters'>) {
  const { holder, text } = card
  const answer = useAnswer<DeadGroups>(urlOf(['queues', holder, 'dead-groups'], { text, origin: queue }), 'scan')
  const letters = answer.steady?.routed?.find(({ origin, areRows }) => origin === queue && !areRows)
  const title = `In ${quoted(queueTitle(holder))}`
  if (letters)
    return (
      <Loaded answer={answer} isPart>
        {() => <RoutedCard {...card} title={title} letters={letters} />}
      </Loaded>
    )
  return (
    <Card title={title}>
      <Loaded answer={answer} isPart>
        {(_, { isRoutingCut }) => (
          <NoneFound
            icon="search"
            title={text ? 'No error matches' : 'No dead letter of this queue was found'}
            gap={isRoutingCut && 'Not all messages in that queue were read.'}
          />
        )}
      </Loaded>
    </Card>
  )
}

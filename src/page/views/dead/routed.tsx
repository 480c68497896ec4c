/** The letters that `deadLetter({ to })` has moved: in the view of the queue that holds them, and of their first. */
import type { DeadSelection, RoutedLetters } from '../../../http/dashboard/answers.js'
import { Why } from '../../parts/findings.js'
import { Card } from '../../parts/layout.js'
import { counted } from '../../text/format.js'
import { queueTitle, quoted } from '../../text/names.js'
import { Group, SendBackButton } from './group.js'

interface RoutedCardProps {
  queue: string
  letters: RoutedLetters
  selection: DeadSelection
}

export function RoutedCard({ queue, letters, selection }: RoutedCardProps) {
  const { origin, areRows, count, isCut, groups, ungrouped } = letters
  return (
    <Card
      title={`${areRows ? 'Set aside' : 'Failed'} in ${quoted(queueTitle(origin))}`}
      hint={`${isCut ? 'at least ' : ''}${counted(count, areRows ? 'row' : 'dead letter')}`}
      tools={!areRows && <SendBackButton home={origin} selection={{ ...selection, from: queue }} />}
    >
      {areRows && <p class="card-note">A row is only a part of its message, so it cannot go back. Import it again.</p>}
      <ul class="groups">
        {groups.map((group) => (
          <Group key={group.error} queue={queue} group={group} isRouted />
        ))}
      </ul>
      {ungrouped && (
        <p class="card-note">Other errors have {counted(ungrouped, 'more letter')}. The filter finds them.</p>
      )}
    </Card>
  )
}

/** Leads from a queue to the queues that hold its letters. */
export function RoutedTo({ holders }: { holders: readonly string[] }) {
  return holders.map((queue) => {
    const remedy = { text: 'That queue shows their errors.', action: { verb: 'dead', queue } } as const
    const advice = { reason: `wait in ${quoted(queueTitle(queue))}.`, notes: [], remedy }
    return <Why key={queue} subject="Dead letters of this queue" advice={advice} tone="warning" />
  })
}

/**
 * The "Dead letters" page: lists all queues that have dead letters, including those whose dead letters
 * `deadLetter({ to })` has moved to another queue.
 */
import type { Overview, QueueSummary } from '../../../http/dashboard/answers.ts'
import { LinkButton } from '../../parts/controls.tsx'
import { Heading } from '../../parts/layout.tsx'
import { Loaded, NoneFound } from '../../parts/states.tsx'
import { Table } from '../../parts/table.tsx'
import { DeadCount, NameLink, None, Text } from '../../parts/text.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { links } from '../../text/address.ts'
import { counted } from '../../text/format.ts'
import { deadOf, UNREAD_HOLDERS } from '../../text/letters.ts'
import { queueTitle } from '../../text/names.ts'

export function DeadQueuesView() {
  const answer = useAnswer<Overview>('queues')
  return (
    <>
      <Heading
        title="Dead letters"
        summary="Messages that have no attempt left. They stay until you requeue or purge them."
      />
      <Loaded answer={answer}>{(_, steady) => <DeadQueues {...steady} />}</Loaded>
    </>
  )
}

/**
 * Counts the dead letters to show for a queue. A dead letter that `deadLetter({ to })` has moved counts for the queue
 * in which it failed. It counts for the queue that now holds it only if no original queue in this store accounts for
 * it.
 */
function lettersOf(queue: Extract<QueueSummary, { stats: object }>, shownAtHome: number) {
  const own = deadOf(queue)
  const { routedFrom, stats } = queue
  return routedFrom && stats.ready > shownAtHome ? { ...own, value: own.value + stats.ready - shownAtHome } : own
}

function DeadQueues({ queues }: Overview) {
  const readable = queues.filter((queue) => 'stats' in queue)
  const shownAtHome = new Map<string, number>()
  for (const { queue, count } of readable.flatMap(({ routed = [] }) => routed))
    shownAtHome.set(queue, count + (shownAtHome.get(queue) ?? 0))
  const rows = readable
    .map((queue) => ({ ...queue, letters: lettersOf(queue, shownAtHome.get(queue.name) ?? 0) }))
    .filter(({ letters }) => letters.value > 0)
    .sort((one, other) => other.letters.value - one.letters.value)
  const unreadable = queues.length - readable.length
  const gap = [
    unreadable > 0 && `This list lacks ${counted(unreadable, 'queue')} that cannot be read.`,
    readable.some(({ isRoutingCut }) => isRoutingCut) && UNREAD_HOLDERS,
  ]
    .filter(Boolean)
    .join(' ')
  return (
    <div class="card">
      {gap && rows.length > 0 && <p class="card-note">{gap}</p>}
      {rows.length === 0 ? (
        <NoneFound icon="good" tone="good" title="No dead letters" gap={gap}>
          A message that fails its last attempt appears here.
        </NoneFound>
      ) : (
        <Table
          label="Queues with dead letters"
          rows={rows}
          keyOf={({ name }) => name}
          columns={[
            {
              title: 'Queue',
              width: 'wide',
              cell: ({ name }) => <NameLink href={links.deadLetters(name)} name={queueTitle(name)} />,
            },
            {
              title: 'Lately',
              cell: ({ findings }) => {
                const failing = findings.filter(({ code }) => code === 'failing')
                if (failing.length === 0) return <None />
                return failing.map(({ sentence }, index) => (
                  <p key={index} class="wraps">
                    <Text>{sentence}</Text>
                  </p>
                ))
              },
            },
            {
              title: 'Dead',
              width: 'medium',
              look: 'number',
              cell: ({ name, letters }) => <DeadCount queue={name} {...letters} />,
            },
            {
              title: 'Actions',
              width: 'wide',
              look: 'actions',
              cell: ({ name }) => <LinkButton href={links.deadLetters(name)}>Show dead letters</LinkButton>,
            },
          ]}
        />
      )}
    </div>
  )
}

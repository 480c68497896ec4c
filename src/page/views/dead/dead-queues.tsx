/** The queues that have dead letters, their own or routed ones. */
import type { Overview } from '../../../http/dashboard/answers.js'
import { LinkButton } from '../../parts/controls.js'
import { Heading } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { Table } from '../../parts/table.js'
import { Count, NameLink, None, Text } from '../../parts/text.js'
import { useAnswer } from '../../state/use-answer.js'
import { links } from '../../text/address.js'
import { counted } from '../../text/format.js'
import { queueTitle } from '../../text/names.js'

const ALL_CLEAR = { icon: 'good', tone: 'good', title: 'No dead letters' } as const
const UNSURE = { icon: 'search', title: 'None found in the readable queues' } as const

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

function DeadQueues({ queues }: Overview) {
  const readable = queues.filter((queue) => 'stats' in queue)
  const rows = readable
    .map((queue) => ({ ...queue, letters: queue.stats.dead + (queue.routedFrom ? queue.stats.ready : 0) }))
    .filter(({ letters }) => letters > 0)
    .sort((one, other) => other.letters - one.letters)
  const unreadable = queues.length - readable.length
  return (
    <div class="card">
      {unreadable > 0 && <p class="card-note">This list lacks {counted(unreadable, 'queue')} that cannot be read.</p>}
      {rows.length === 0 ? (
        <Empty {...(unreadable === 0 ? ALL_CLEAR : UNSURE)}>A message that fails its last attempt appears here.</Empty>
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
                const failing = findings.find(({ code }) => code === 'failing')
                return failing ? (
                  <span class="wraps">
                    <Text>{failing.sentence}</Text>
                  </span>
                ) : (
                  <None />
                )
              },
            },
            { title: 'Dead', width: 'medium', look: 'number', cell: ({ letters }) => <Count value={letters} /> },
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

/** The dead letters of one queue, grouped by their error. With `error` in the address, one group and its letters. */
import type { DeadGroups, DeadSelection } from '../../../http/dashboard/answers.js'
import { LinkButton, Refresh, SearchField } from '../../parts/controls.js'
import { Card, Heading } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { Text } from '../../parts/text.js'
import { goTo } from '../../state/navigation.js'
import { useAnswer } from '../../state/use-answer.js'
import { links, type Query, trailTo, urlOf } from '../../text/address.js'
import { count, counted } from '../../text/format.js'
import { Found } from '../messages/found.js'
import { BulkButtons, Group } from './group.js'

export function DeadLettersView({ queue, query }: { queue: string; query: Query }) {
  const { error } = query
  const text = (!error && query['text']) || undefined
  const answer = useAnswer<DeadGroups>(urlOf(['queues', queue, 'dead-groups'], { text }), 'once')
  const selection: DeadSelection = text ? { text } : { all: true }
  const hasLetters = !answer.error && (answer.data?.total ?? 0) > 0
  return (
    <>
      <Heading title="Dead letters" trail={trailTo(queue)}>
        {error && <LinkButton href={links.deadLetters(queue)}>Show all errors</LinkButton>}
        {!error && hasLetters && (
          <BulkButtons queue={queue} selection={selection} suffix={text ? ' all that match' : ' all'} />
        )}
      </Heading>
      {!error && (
        <div class="row apart">
          <SearchField
            label="Filter by error"
            button="Filter"
            value={text}
            onSearch={(text) => goTo(links.deadLetters(queue, { text }))}
          />
          <Refresh at={answer.at} />
        </div>
      )}
      <Loaded answer={answer}>
        {(found) => (error ? <OneGroup {...{ queue, error, found }} /> : <AllGroups queue={queue} found={found} />)}
      </Loaded>
    </>
  )
}

function AllGroups({ queue, found }: { queue: string; found: DeadGroups }) {
  const { groups, ungrouped, searched, total } = found
  const read =
    searched < total ? `${count(searched)} of ${counted(total, 'dead letter')}` : counted(total, 'dead letter')
  if (total === 0) {
    return (
      <div class="card">
        <Empty
          icon="good"
          tone="good"
          title="No dead letters"
          action={<LinkButton href={links.queue(queue)}>Show the queue</LinkButton>}
        >
          A message that fails its last attempt appears here.
        </Empty>
      </div>
    )
  }
  return (
    <Card title={counted(groups.length, 'error')} hint={`in ${read}`}>
      {searched < total && (
        <p class="card-note">The groups count only these. A requeue or a purge counts all letters first.</p>
      )}
      {groups.length === 0 && <Empty icon="search" title="No error matches" />}
      <ul class="groups">
        {groups.map((group) => (
          <Group key={group.error} queue={queue} group={group} />
        ))}
      </ul>
      {ungrouped && (
        <p class="card-note">Rarer errors have {counted(ungrouped, 'more letter')}. The filter finds them.</p>
      )}
    </Card>
  )
}

function OneGroup({ queue, error, found }: { queue: string; error: string; found: DeadGroups }) {
  const group = found.groups.find((each) => each.error === error)
  const mayHaveMore = found.searched < found.total || found.ungrouped !== undefined
  if (!group) {
    return (
      <div class="card">
        <Empty
          icon={mayHaveMore ? 'search' : 'good'}
          tone={mayHaveMore ? 'idle' : 'good'}
          title={mayHaveMore ? 'This error is not among the most frequent' : 'No dead letter has this error'}
          action={mayHaveMore && <BulkButtons queue={queue} selection={{ error }} />}
        >
          <Text>{error}</Text>
        </Empty>
      </div>
    )
  }
  return (
    <>
      <ul class="card groups">
        <Group queue={queue} group={group} isOpen />
      </ul>
      <Card title="Letters with this error">
        <Found queue={queue} state="dead" error={error} />
      </Card>
    </>
  )
}

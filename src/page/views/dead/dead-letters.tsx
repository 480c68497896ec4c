/**
 * The view of one queue's dead letters, grouped by error. With `error` in the URL, it shows one group and its dead
 * letters. With `search`, it shows the dead letters that contain a text.
 */
import type { DeadGroups, QueueHistory } from '../../../http/dashboard/answers.ts'
import { LinkButton, SearchField } from '../../parts/controls.tsx'
import { Card, Heading } from '../../parts/layout.tsx'
import { Empty, Loaded, NoneFound } from '../../parts/states.tsx'
import { Text } from '../../parts/text.tsx'
import { useAbout } from '../../state/about.ts'
import { goTo } from '../../state/navigation.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { links, type Query, trailTo, urlOf } from '../../text/address.ts'
import { count, counted } from '../../text/format.ts'
import { UNREAD_HOLDERS } from '../../text/letters.ts'
import { queueTitle, quoted } from '../../text/names.ts'
import { Found } from '../messages/found.tsx'
import { BulkButtons, Group, selectionOf } from './group.tsx'
import { HeldCard, OtherHomes, RoutedCard } from './routed.tsx'

export function DeadLettersView({ queue, query }: { queue: string; query: Query }) {
  const { error, origin, search } = query
  const showsAll = !error && !search
  const text = (showsAll && query['text']) || undefined
  const answer = useAnswer<DeadGroups>(
    urlOf(['queues', queue, 'dead-groups'], { text, origin: error && origin }),
    'scan',
  )
  const history = useAnswer<QueueHistory>(urlOf(['queues', queue, 'history']), 'scan').data
  const holders = history?.routedTo ?? []
  const gap = (!history || history.isRoutingCut) && UNREAD_HOLDERS
  const label = useAbout().hidesPayloads ? 'Id or key' : 'Payload, id or key'
  const show = (query: Query) => goTo(links.deadLetters(queue, query))
  const bodyOf = (found: DeadGroups) => {
    if (search) return <Matches {...{ queue, search, found, holders }} />
    if (error) return <OneGroup {...{ queue, error, origin, found, holders }} />
    return (
      <>
        {showsOwn(found, holders) && <AllGroups {...{ queue, found, text, holders, gap }} />}
        {found.isRoutingCut && <OtherHomes homes={history?.routedFrom ?? []} />}
        {holders.map((holder) => {
          const others = [...(found.total > 0 ? [queue] : []), ...holders.filter((other) => other !== holder)]
          return <HeldCard key={holder} {...{ queue, holder, text, others }} />
        })}
        {found.routed?.map((letters) => {
          const title = `${letters.areRows ? 'Set aside' : 'Failed'} in ${quoted(queueTitle(letters.origin))}`
          return (
            <RoutedCard key={`${letters.areRows} ${letters.origin}`} holder={queue} {...{ title, letters, text }} />
          )
        })}
      </>
    )
  }
  return (
    <>
      <Heading title="Dead letters" trail={trailTo(queue)}>
        <SearchField label={label} button="Search" value={search} onSearch={(search) => show({ search })} />
        {!showsAll && <LinkButton href={links.deadLetters(queue)}>Show all errors</LinkButton>}
      </Heading>
      {showsAll && (
        <div class="row">
          <SearchField label="Filter by error" button="Filter" value={text} onSearch={(text) => show({ text })} />
        </div>
      )}
      <Loaded answer={answer}>{(_, steady) => bodyOf(steady)}</Loaded>
    </>
  )
}

/**
 * Whether to show the card of the queue's own dead letters. An empty card is hidden if the view also shows dead letters
 * that `deadLetter({ to })` has moved, because its text "No dead letters" would contradict them.
 */
function showsOwn({ total, routed }: DeadGroups, holders: readonly string[]): boolean {
  return total > 0 || (!routed && holders.length === 0)
}

interface MatchesProps {
  queue: string
  search: string
  found: DeadGroups
  holders: readonly string[]
}

function Matches({ queue, search, found, holders }: MatchesProps) {
  return (
    <>
      {(found.routed || showsOwn(found, holders)) && (
        <Card title="Letters with this text">
          <Found queue={queue} state={found.routed ? undefined : 'dead'} text={search} />
        </Card>
      )}
      {holders.map((holder) => (
        <Card key={holder} title={`Letters with this text in ${quoted(queueTitle(holder))}`}>
          <Found queue={holder} state={undefined} text={search} origin={queue} />
        </Card>
      ))}
    </>
  )
}

interface AllGroupsProps {
  queue: string
  found: DeadGroups
  text: string | undefined
  holders: readonly string[]
  gap: string | false | undefined
}

/**
 * The card of the queue's own dead letters. The bulk buttons are inside it, because they do not affect the dead letters
 * that `deadLetter({ to })` has moved, which have their own cards.
 */
function AllGroups({ queue, found, text, holders, gap }: AllGroupsProps) {
  const { groups, ungrouped, searched, total, routed, diedUntil } = found
  const errors = counted(groups.length, 'error')
  const isOnlyCard = !routed && holders.length === 0
  const mayMatch = groups.length > 0 || searched < total
  const matches = groups.reduce((sum, group) => sum + group.count, ungrouped ?? 0)
  const read = `${matches < total ? `${count(matches)} of ` : ''}${counted(total, 'dead letter')}`
  if (total === 0) {
    return (
      <div class="card">
        <NoneFound
          icon="good"
          tone="good"
          gap={gap}
          title={text ? 'No dead letters with this error' : 'No dead letters'}
          action={<LinkButton href={links.queue(queue)}>Show the queue</LinkButton>}
        >
          A message that fails its last attempt appears here.
        </NoneFound>
      </div>
    )
  }
  return (
    <Card
      title={isOnlyCard ? errors : `${routed ? 'Failed in' : 'In'} ${quoted(queueTitle(queue))}`}
      hint={isOnlyCard ? `in ${read}` : read}
      tools={mayMatch && <BulkButtons queue={queue} selection={{ ...selectionOf(text), diedUntil }} others={holders} />}
    >
      {searched < total && (
        <p class="card-note">
          The counts below cover only the dead letters that were read for this page. Before a requeue or a purge, all
          dead letters are counted.
        </p>
      )}
      {groups.length === 0 && <Empty icon="search" title="No error matches" />}
      <ul class="groups">
        {groups.map((group) => (
          <Group key={group.error} queue={queue} group={group}>
            {!text && <BulkButtons queue={queue} selection={{ error: group.error, diedUntil }} others={holders} />}
          </Group>
        ))}
      </ul>
      {ungrouped && (
        <p class="card-note">
          Not shown: {counted(ungrouped, 'more dead letter')} with rarer errors. Use the filter to find them.
        </p>
      )}
    </Card>
  )
}

interface OneGroupProps {
  queue: string
  error: string
  /**
   * If set, the group consists of dead letters that failed in the queue with this name, and that `deadLetter({ to })`
   * has moved into the displayed queue.
   */
  origin: string | undefined
  found: DeadGroups
  holders: readonly string[]
}

function OneGroup({ queue, error, origin, found, holders }: OneGroupProps) {
  const own = { ...found, isCut: found.searched < found.total }
  const lists = origin ? (found.routed ?? []).filter((letters) => letters.origin === origin) : [own]
  const group = lists.flatMap(({ groups }) => groups).find((each) => each.error === error)
  const mayHaveMore = [found.isRoutingCut, ...lists.map(({ isCut, ungrouped }) => isCut || ungrouped)].some(Boolean)
  const diedUntil = Math.max(0, ...lists.map((list) => list.diedUntil))
  const buttons = origin ? (
    <BulkButtons queue={origin} selection={{ error, diedUntil, from: queue }} />
  ) : (
    <BulkButtons queue={queue} selection={{ error, diedUntil }} others={holders} />
  )
  if (!group) {
    return (
      <div class="card">
        <Empty
          icon={mayHaveMore ? 'search' : 'good'}
          tone={mayHaveMore ? 'idle' : 'good'}
          title={mayHaveMore ? 'This error is not among the most frequent' : 'No dead letter has this error'}
          action={mayHaveMore && buttons}
        >
          <Text>{error}</Text>
        </Empty>
      </div>
    )
  }
  return (
    <>
      <ul class="card groups">
        <Group queue={queue} origin={origin} group={group} isOpen>
          {!(origin && group.newest.origin?.part !== undefined) && buttons}
        </Group>
      </ul>
      <Card title="Letters with this error">
        {!origin && holders.length > 0 && (
          <p class="card-note">
            This list leaves out the dead letters in {holders.map((holder) => quoted(queueTitle(holder))).join(' and ')}
            . <a href={links.deadLetters(queue)}>Show all letters</a>
          </p>
        )}
        <Found queue={queue} state={origin ? undefined : 'dead'} error={error} origin={origin} />
      </Card>
    </>
  )
}

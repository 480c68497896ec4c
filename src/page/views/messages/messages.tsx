/** The "Messages" card of the queue view: lists messages by state and page, or shows search results. */
import { Fragment } from 'preact'
import { useState } from 'preact/hooks'
import type { QueueStats } from '../../../contract/driver/driver.ts'
import type { RetryCount } from '../../../contract/driver/waiting-retries.ts'
import type { MessagePage, MessageState } from '../../../http/dashboard/answers.ts'
import { LinkButton, SearchField, Tabs } from '../../parts/controls.tsx'
import { Card } from '../../parts/layout.tsx'
import { Empty, Loaded } from '../../parts/states.tsx'
import { Text } from '../../parts/text.tsx'
import { useAbout } from '../../state/about.ts'
import { goTo } from '../../state/navigation.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { links, type Query, urlOf } from '../../text/address.ts'
import { count } from '../../text/format.ts'
import { MESSAGE_STATES } from '../../text/labels.ts'
import type { deadOf } from '../../text/letters.ts'
import { queueTitle, quoted } from '../../text/names.ts'
import { Found } from './found.tsx'
import { Retries } from './retries.tsx'
import { MessageTable } from './table.tsx'

const PAGE_SIZE = 20
const NO_MESSAGES: Record<MessageState, string> = {
  ready: 'No message is ready',
  claimed: 'No message is claimed',
  delayed: 'No message is delayed',
  dead: 'This queue contains no dead letters',
  finished: 'The history has no such message',
}
const STATES = Object.keys(NO_MESSAGES) as MessageState[]

interface QueueMessagesProps {
  queue: string
  stats: QueueStats
  retryCount: RetryCount | undefined
  /** The number of the queue's dead letters, including those that `deadLetter({ to })` has moved to other queues. */
  dead: ReturnType<typeof deadOf>
  hasHistory: boolean
  /** The other queues that hold dead letters of this queue. */
  holders: readonly string[]
  query: Query
}

export function QueueMessages({ queue, stats, retryCount, dead, hasHistory, holders, query }: QueueMessagesProps) {
  const { search, after } = query
  const states = STATES.filter((state) => hasHistory || state !== 'finished')
  const chosen = states.find((state) => state === query['state'])
  const showsRetries = query['state'] === 'retries' && !search
  const state = chosen ?? (search || showsRetries ? undefined : 'ready')
  const inHistory = state === 'finished' ? { state, key: query['key'] } : undefined
  const label = useAbout().hidesPayloads ? 'Search ids and errors' : 'Search payloads and errors'
  const tabs = states.map((each) => ({
    href: links.queue(queue, { state: each, search }),
    isCurrent: each === state,
    title:
      each === 'finished' ? (
        'Finished'
      ) : (
        <>
          {MESSAGE_STATES[each][0]}{' '}
          {!search && (
            <span class="tally">
              {each === 'dead' ? count(dead.value) + (dead.isCut ? '+' : '') : count(stats[each])}
            </span>
          )}
        </>
      ),
  }))
  const held = state === 'dead' ? holders : []
  const all = { href: links.queue(queue, { search }), isCurrent: !state, title: 'All' }
  // Take the Retries tab's count from the open list, because the queue's polled count would lag behind that list.
  const [listed, setListed] = useState<RetryCount>()
  const retries = {
    href: links.queue(queue, { state: 'retries' }),
    isCurrent: showsRetries,
    title: (
      <>
        Retries <span class="tally">{tallyOfRetries(stats, retryCount, listed)}</span>
      </>
    ),
  }
  const onSearch = (text: string) => goTo(links.queue(queue, { ...inHistory, search: text }))
  const onKey = (key: string) => goTo(links.queue(queue, { state, key, search }))
  const tools = (
    <>
      {inHistory && <SearchField label="Filter by key" button="Filter" value={inHistory.key} onSearch={onKey} />}
      <SearchField label={label} button="Search" value={search} onSearch={onSearch} />
    </>
  )
  return (
    <Card title="Messages" class="messages" tools={tools}>
      <Tabs label="States" tabs={search ? [all, ...tabs] : tabs.toSpliced(states.indexOf('dead'), 0, retries)} />
      {showsRetries && <Retries queue={queue} onCount={setListed} />}
      {search ? (
        <Found queue={queue} state={state} text={search} ofKey={inHistory?.key} />
      ) : (
        state &&
        (held.length === 0 || stats.dead > 0) && (
          <Page queue={queue} state={state} after={after} ofKey={inHistory?.key} />
        )
      )}
      {held.map((holder) => (
        <Fragment key={holder}>
          <div class="card-foot">
            <a href={links.deadLetters(queue, { search })}>
              <Text>{`In ${quoted(queueTitle(holder))}: group by error, send back or purge`}</Text>
            </a>
          </div>
          <Found queue={holder} state={undefined} origin={queue} text={search} />
        </Fragment>
      ))}
    </Card>
  )
}

/**
 * Returns the count for the Retries tab. It prefers the list's count, unless the list is incomplete and the store's
 * count is higher.
 */
function tallyOfRetries({ delayed, ready }: QueueStats, polled?: RetryCount, listed?: RetryCount): string {
  const ofStore = { count: Math.min(polled?.count ?? 0, delayed + ready), isPartial: polled?.isPartial }
  const shown = listed && (!listed.isPartial || listed.count > ofStore.count) ? listed : ofStore
  return count(shown.count) + (shown.isPartial ? '+' : '')
}

interface PageProps {
  queue: string
  state: MessageState
  after: string | undefined
  /** The message key to filter by. It is not called `key`, because Preact reserves that prop. */
  ofKey: string | undefined
}

function Page({ queue, state, after, ofKey: key }: PageProps) {
  const answer = useAnswer<MessagePage>(
    urlOf(['queues', queue, 'messages'], { state, key, after, limit: String(PAGE_SIZE) }),
  )
  const { messages = [], next } = answer.steady ?? {}
  const showsGroups = state === 'dead' && messages.length > 0
  return (
    <>
      <Loaded answer={answer} isPart>
        {() =>
          messages.length > 0 ? (
            <MessageTable queue={queue} messages={messages} state={state} />
          ) : (
            <Empty icon="inbox" title={after ? 'No message is left on this page' : NO_MESSAGES[state]} />
          )
        }
      </Loaded>
      {(after || next || showsGroups) && (
        <div class="card-foot">
          {showsGroups && <a href={links.deadLetters(queue)}>Group by error, requeue or purge</a>}
          {after && (
            <a class="button" href={links.queue(queue, { state, key })}>
              First page
            </a>
          )}
          {next && <LinkButton href={links.queue(queue, { state, key, after: next })}>Next page</LinkButton>}
        </div>
      )}
    </>
  )
}

/** The messages of a queue: by state and page, or as a search has found them. */
import type { QueueStats } from '../../../contract/driver.js'
import type { MessagePage, MessageState, SearchResult } from '../../../http/dashboard/answers.js'
import { LinkButton, Refresh, SearchField, Tabs } from '../../parts/controls.js'
import { Card } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { useAbout } from '../../state/about.js'
import { goTo } from '../../state/navigation.js'
import { useAnswer } from '../../state/use-answer.js'
import { links, type Query, urlOf } from '../../text/address.js'
import { count } from '../../text/format.js'
import { MESSAGE_STATES } from '../../text/labels.js'
import { describeSearch, MessageTable } from './table.js'

const PAGE_SIZE = 20
const NO_MESSAGES: Record<MessageState, string> = {
  ready: 'No message is ready',
  claimed: 'No message is at work',
  delayed: 'No message is delayed',
  dead: 'No message is dead',
}
const STATES = Object.keys(NO_MESSAGES) as MessageState[]

export function QueueMessages({ queue, stats, query }: { queue: string; stats: QueueStats; query: Query }) {
  const { search, after } = query
  const chosen = STATES.find((state) => state === query['state'])
  const state = chosen ?? (search ? undefined : 'ready')
  const label = useAbout().hidesPayloads ? 'Search ids and errors' : 'Search payloads and errors'
  const tabs = STATES.map((each) => ({
    href: links.queue(queue, { state: each, search }),
    isCurrent: each === state,
    title: (
      <>
        {MESSAGE_STATES[each][0]} {!search && <span class="tally">{count(stats[each])}</span>}
      </>
    ),
  }))
  const all = { href: links.queue(queue, { search }), isCurrent: !state, title: 'All' }
  const onSearch = (text: string) => goTo(links.queue(queue, { search: text }))
  return (
    <Card
      title="Messages"
      class="messages"
      tools={<SearchField label={label} button="Search" value={search} onSearch={onSearch} />}
    >
      <Tabs label="States" tabs={search ? [all, ...tabs] : tabs} />
      {search ? (
        <Found queue={queue} state={state} text={search} />
      ) : (
        <Page queue={queue} state={state ?? 'ready'} after={after} />
      )}
    </Card>
  )
}

function Page({ queue, state, after }: { queue: string; state: MessageState; after: string | undefined }) {
  const answer = useAnswer<MessagePage>(
    urlOf(['queues', queue, 'messages'], { state, after, limit: String(PAGE_SIZE) }),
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
            <a class="button" href={links.queue(queue, { state })}>
              First page
            </a>
          )}
          {next && <LinkButton href={links.queue(queue, { state, after: next })}>Next page</LinkButton>}
        </div>
      )}
    </>
  )
}

interface FoundProps {
  queue: string
  state: MessageState | undefined
  text?: string
  /** The text of a group of dead letters. */
  error?: string
}

export function Found({ queue, state, text, error }: FoundProps) {
  const answer = useAnswer<SearchResult>(urlOf(['queues', queue, 'search'], { state, text, error }), 'once')
  return (
    <Loaded answer={answer} isPart>
      {(result) => (
        <>
          <div class="card-note row apart">
            <span role="status">{describeSearch(result)}</span>
            <Refresh at={answer.at} />
          </div>
          {result.messages.length > 0 ? (
            <MessageTable queue={queue} messages={result.messages} state={state} />
          ) : (
            <Empty icon="search" title="No message matches" />
          )}
        </>
      )}
    </Loaded>
  )
}

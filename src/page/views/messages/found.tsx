/**
 * The results of a message search. One request reads a bounded number of messages, and a button continues the search.
 * Once the user has continued a search, repeating it at each poll would be too expensive. The view then only shows a
 * notice when the queue has changed.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { MessageState, QueueHistory, SearchResult } from '../../../http/dashboard/answers.ts'
import { Button } from '../../parts/controls.tsx'
import { Loaded, NoneFound } from '../../parts/states.tsx'
import { changes, readAgain, staleAnswers } from '../../state/live.ts'
import { useAnswer, useTally } from '../../state/use-answer.ts'
import { urlOf } from '../../text/address.ts'
import { count, counted } from '../../text/format.ts'
import { MessageTable, rowKeyOf } from './table.tsx'

interface FoundProps {
  queue: string
  state: MessageState | undefined
  text?: string | undefined
  ofKey?: string | undefined
  /** Finds only messages in the error group with this text. */
  error?: string
  /**
   * Finds only dead letters that failed in the queue with this name, and that `deadLetter({ to })` has moved into the
   * searched queue.
   */
  origin?: string | undefined
  /** Finds only dead letters that `deadLetter({ to })` has moved here, and that had this id in their original queue. */
  originId?: string
  /** Called after each request, with all results so far. */
  onResult?: (result: SearchResult) => void
}

export function Found({ queue, state, text, error, origin, originId, ofKey: key, onResult }: FoundProps) {
  const urlAfter = (after?: string) =>
    urlOf(['queues', queue, 'search'], { state, key, text, error, origin, originId, after })
  // Identifies the search, so that a new query or a write from this tab restarts it.
  const search = `${changes.value} ${urlAfter()}`
  const [steps, setSteps] = useState<{ search: string; sum: SearchResult }>()
  const earlier = steps?.search === search ? steps.sum : undefined
  const answer = useAnswer<SearchResult>(urlAfter(earlier?.next), earlier ? 'once' : 'scan')
  const sum = answer.steady ? joinSteps(earlier, answer.steady) : earlier
  const goOn = () => sum && setSteps({ search, sum })
  // One click keeps searching until there is a new match, or the search is complete.
  const isSearching = sum?.next !== undefined && sum.messages.length === earlier?.messages.length
  useLayoutEffect(() => {
    if (!answer.steady || !sum) return
    onResult?.(sum)
    if (isSearching) goOn()
  }, [answer.steady])
  return (
    <Loaded answer={sum && !answer.error ? { ...answer, data: sum, steady: sum } : answer} isPart>
      {(result) => (
        <>
          <div class="card-note row apart">
            <span role="status">{describeSearch(result)}</span>
            {earlier && <IfChanged queue={queue} />}
          </div>
          {result.messages.length > 0 ? (
            <MessageTable queue={queue} messages={result.messages} state={state} />
          ) : (
            <NoneFound
              icon="search"
              title="No message matches"
              gap={result.next && 'The search has not read all messages.'}
            />
          )}
          {result.next && (
            <div class="card-foot">
              <Button icon="search" onClick={goOn}>
                {isSearching ? 'Searching…' : 'Search further'}
              </Button>
            </div>
          )}
        </>
      )}
    </Loaded>
  )
}

/** Shows an "Out of date" notice once the queue's counters differ from those at the time this component was mounted. */
function IfChanged({ queue }: { queue: string }) {
  const stats = useAnswer<QueueHistory>(urlOf(['queues', queue, 'history']), 'scan').data?.stats
  const counts = stats && [stats.ready, stats.delayed, stats.claimed, stats.dead, stats.enqueuedTotal].join()
  const first = useRef(counts)
  first.current ??= counts
  const isStale = counts !== first.current
  useTally(staleAnswers, isStale)
  if (!isStale) return null
  return (
    <span class="row">
      <span class="stale" role="status">
        Out of date: the queue has changed.
      </span>
      <Button icon="retry" onClick={readAgain}>
        Search again
      </Button>
    </span>
  )
}

function joinSteps(earlier: SearchResult | undefined, step: SearchResult): SearchResult {
  const all = [...(earlier?.messages ?? []), ...step.messages]
  return { ...step, messages: [...new Map(all.map((message) => [rowKeyOf(message), message])).values()] }
}

function describeSearch({ messages, searched, total }: SearchResult): string {
  const read =
    searched < total ? `${count(searched)} of ${counted(total, 'message')}` : `all ${counted(total, 'message')}`
  return `Searched ${read}, and found ${messages.length === 0 ? 'none' : count(messages.length)}.`
}

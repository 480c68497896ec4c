/** The Retries tab of the queue view: the messages that wait for a retry, grouped by their last error. */
import { useEffect, useLayoutEffect } from 'preact/hooks'
import type { RetryCount } from '../../../contract/driver/waiting-retries.ts'
import type { RetryGroup, RetryGroups } from '../../../http/dashboard/answers.ts'
import { confirmRetries } from '../../dialogs/confirm.tsx'
import { Action } from '../../parts/controls.tsx'
import { Empty, Loaded } from '../../parts/states.tsx'
import { Text, When } from '../../parts/text.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { urlOf } from '../../text/address.ts'
import { count, counted } from '../../text/format.ts'
import { MessageLink } from './table.tsx'

/** Lists the retries. `onCount` receives the listed count, and `undefined` once the list is no longer shown. */
export function Retries({ queue, onCount }: { queue: string; onCount: (count: RetryCount | undefined) => void }) {
  const answer = useAnswer<RetryGroups>(urlOf(['queues', queue, 'retry-groups']), 'scan')
  const { steady } = answer
  useLayoutEffect(() => {
    onCount(steady && { count: steady.count, isPartial: steady.isCut })
    return () => onCount(undefined)
  }, [steady])
  // Scroll the card into view, because findings link here, and it is at the bottom of a long page.
  useEffect(
    () => void document.querySelector('.messages')?.scrollIntoView({ block: 'nearest' }),
    [answer.data === undefined],
  )
  return (
    <Loaded answer={answer} isPart>
      {(_, { groups, ungrouped, count: total, isCut, endedRetriesTotal }) => (
        <>
          {total === 0 && !isCut && <Empty icon="inbox" title="No message waits for a retry" />}
          {(total > 0 || isCut) && (
            <div class="card-foot">
              <p>
                {isCut
                  ? `The counts by error cover only the first ${counted(total, 'message')}. The buttons also apply ` +
                    'to the messages that were not counted.'
                  : `${counted(total, 'message')} ${total === 1 ? 'waits' : 'wait'} for a retry.`}
              </p>
              <Action onClick={() => confirmRetries(queue, 'dead', { endedRetriesTotal })}>Give up all</Action>
              <Action icon="play" onClick={() => confirmRetries(queue, 'ready', { endedRetriesTotal })}>
                Run all
              </Action>
            </div>
          )}
          <ul class="groups">
            {groups.map((group) => (
              <Group key={group.error} {...{ queue, group, endedRetriesTotal }} />
            ))}
          </ul>
          {ungrouped && (
            <p class="card-note">
              Not shown: {counted(ungrouped, 'more message')} with rarer errors. The buttons for all retries also apply
              to those messages.
            </p>
          )}
        </>
      )}
    </Loaded>
  )
}

function Group({ queue, group, endedRetriesTotal }: { queue: string; group: RetryGroup; endedRetriesTotal: number }) {
  const { error, firstDueAt, lastDueAt, example } = group
  const isOne = group.count === 1
  const choice = { error, endedRetriesTotal }
  return (
    <li>
      <p class="group-count">
        {count(group.count)} <span class="hint block">{isOne ? 'retry' : 'retries'}</span>
      </p>
      <div class="group-text">
        <p class="group-error">
          <Text>{error}</Text>
        </p>
        <p class="group-facts">
          <span>
            {isOne ? 'Due' : 'First due'} <When at={firstDueAt} />
          </span>
          {!isOne && (
            <span>
              Last due <When at={lastDueAt} />
            </span>
          )}
        </p>
        <p class="quote">
          <span class="zero">{isOne ? 'Message' : 'For example'} </span>
          <MessageLink queue={queue} id={example.id} /> {example.payload && <Text>{example.payload.text}</Text>}
        </p>
      </div>
      <div class="row">
        <Action onClick={() => confirmRetries(queue, 'dead', choice)}>Give up</Action>
        <Action icon="play" look="primary" onClick={() => confirmRetries(queue, 'ready', choice)}>
          Run now
        </Action>
      </div>
    </li>
  )
}

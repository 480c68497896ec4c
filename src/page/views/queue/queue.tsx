/** The dashboard's view of one queue: its findings, counters, pipelines, charts, claims, settings and messages. */

import { isGroup } from '../../../contract/reserved/names.ts'
import { bannersOf } from '../../../diagnosis/banners.ts'
import { seenPauses } from '../../../diagnosis/seen.ts'
import type { QueueHistory } from '../../../http/dashboard/answers.ts'
import { confirmRemove } from '../../dialogs/confirm.tsx'
import { askForMessage } from '../../dialogs/enqueue.tsx'
import { Action, SearchField } from '../../parts/controls.tsx'
import { AllClear, Findings, labelOf } from '../../parts/findings.tsx'
import { KeyLimitsCard } from '../../parts/key-limits.tsx'
import { Heading } from '../../parts/layout.tsx'
import { Loaded } from '../../parts/states.tsx'
import { Age, Badge, Count, DeadCount } from '../../parts/text.tsx'
import { pause, resume } from '../../state/actions.ts'
import { goTo } from '../../state/navigation.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { links, type Query, urlOf } from '../../text/address.ts'
import { deadOf } from '../../text/letters.ts'
import { queueTitle } from '../../text/names.ts'
import { QueueMessages } from '../messages/messages.tsx'
import { Charts } from './charts.tsx'
import { Claims } from './claims.tsx'
import { FailingKeys, Keys } from './keys.tsx'
import { Pipelines } from './pipeline.tsx'
import { Settings } from './settings.tsx'

export function QueueView({ queue, query }: { queue: string; query: Query }) {
  const answer = useAnswer<QueueHistory>(urlOf(['queues', queue, 'history']))
  const fresh = answer.error ? undefined : answer.steady
  const [gravest] = bannersOf(fresh?.findings ?? [])
  const isPaused = fresh?.stats.paused
  const isOffered = fresh?.findings.some(({ code, remedy }) => (isPaused ? code === 'paused' : remedy.pauseFirst))
  return (
    <>
      <Heading
        title={queueTitle(queue)}
        trail={[['Overview', links.queues()]]}
        badge={gravest && <Badge label={labelOf(gravest)} />}
      >
        {answer.data && (
          <SearchField label="Find by id" button="Find" onSearch={(id) => id && goTo(links.message(queue, id))} />
        )}
        {fresh?.settings.codec === 'json' && !isGroup(queue) && (
          <Action icon="send" onClick={() => askForMessage(queue)}>
            Send message
          </Action>
        )}
        {fresh && !isOffered && (
          <Action
            icon={isPaused ? 'play' : 'pause'}
            onClick={() => (isPaused ? resume(queue, seenPauses(fresh.stats, fresh.pausedKeys)) : pause(queue))}
          >
            {isPaused ? 'Resume queue' : 'Pause queue'}
          </Action>
        )}
        {fresh && (
          <Action icon="trash" onClick={() => confirmRemove('queue', queue, fresh)}>
            Remove queue
          </Action>
        )}
      </Heading>
      <Loaded answer={answer}>
        {(history, steady) => (
          <>
            {(steady.findings.length > 0 || !answer.error) && <Diagnosis {...steady} />}
            <Counters queue={queue} history={history} />
            <Pipelines {...history} />
            {steady.failingKeys && (
              <FailingKeys queue={queue} list={steady.failingKeys} canProbe={!!steady.settings.perKey} />
            )}
            <Charts {...history} />
            <div class="columns">
              <Claims queue={queue} claims={steady.claims} total={steady.stats.claimed} />
              <Settings settings={history.settings} trimmed={history.stats.trimmedTotal} />
            </div>
            <Keys
              queue={queue}
              stats={steady.stats}
              paused={steady.pausedKeys ?? []}
              canPause={!!(steady.settings.perKey || steady.settings.rate?.perKey)}
            />
            <KeyLimitsCard key={queue} path={['queues', queue, 'key-limits']} />
            <QueueMessages
              queue={queue}
              stats={history.stats}
              retryCount={history.retryCount}
              dead={deadOf(history)}
              hasHistory={!!history.settings.history}
              holders={steady.routedTo ?? []}
              query={query}
            />
          </>
        )}
      </Loaded>
    </>
  )
}

function Diagnosis({ findings, isDiagnosed }: QueueHistory) {
  if (findings.length > 0) return <Findings findings={findings} />
  return isDiagnosed ? (
    <AllClear tone="good" title="This queue is healthy.">
      The diagnosis finds nothing that needs your attention.
    </AllClear>
  ) : (
    <AllClear tone="idle" title="Checking this queue…">
      The diagnosis needs a few seconds of samples.
    </AllClear>
  )
}

/**
 * Shows the queue's counters. Forwarded messages are not included in "Done", because the store also counts a failed
 * message as forwarded when `deadLetter({ to })` moves it.
 */
function Counters({ queue, history }: { queue: string; history: QueueHistory }) {
  const { stats, routed } = history
  const counters = Object.entries({
    Ready: <Count value={stats.ready} />,
    Oldest: <Age ms={stats.oldestReadyAgeMs} />,
    Claimed: <Count value={stats.claimed} />,
    Delayed: <Count value={stats.delayed} />,
    Dead: <DeadCount queue={queue} {...deadOf(history)} />,
    Done: <Count value={stats.ackedTotal} />,
    ...(stats.forwardedTotal > 0 && {
      [routed ? 'Failed or moved' : 'Moved']: <Count value={stats.forwardedTotal} />,
    }),
  })
  return (
    <dl class="card counters">
      {counters.map(([title, value]) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

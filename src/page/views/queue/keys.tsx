/** The "Keys" and "Failing keys" cards of the queue view. */

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { QueueStats } from '../../../contract/driver/driver.ts'
import type { FailingKeyList } from '../../../diagnosis/failing-keys.ts'
import { seenPauses } from '../../../diagnosis/seen.ts'
import { describeKeyList } from '../../../diagnosis/words.ts'
import type { KeyCount } from '../../../http/dashboard/answers.ts'
import { confirmPurgeKey } from '../../dialogs/purge-key.tsx'
import { Action, SearchField } from '../../parts/controls.tsx'
import { Card } from '../../parts/layout.tsx'
import { Table } from '../../parts/table.tsx'
import { Badge, Count, None, Snippet, When } from '../../parts/text.tsx'
import { useAbout } from '../../state/about.ts'
import { pause, probe, resume } from '../../state/actions.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { urlOf } from '../../text/address.ts'
import { count } from '../../text/format.ts'

interface KeysProps {
  queue: string
  stats: QueueStats
  paused: readonly string[]
  canPause: boolean
}

/**
 * Lists the paused keys and the keys with the largest backlogs, with buttons to pause, resume or purge them or any
 * other key.
 */
export function Keys({ queue, stats, paused, canPause }: KeysProps) {
  const { largestKeys = [], ready: total } = stats
  const [named, setNamed] = useState('')
  const { isReadOnly } = useAbout()
  const keys = named ? [named] : [...new Set([...largestKeys.map(({ key }) => key), ...paused])]
  if (isReadOnly && keys.length === 0) return null
  const rows = keys.map((key) => ({ key, ready: largestKeys.find((each) => each.key === key)?.ready }))
  // An upper bound for the keys that are not in `largestKeys`. That list omits keys with a single message, so the bound
  // is 1 if it is empty.
  const mostOfOthers = Math.min(total, largestKeys.at(-1)?.ready ?? 1)
  const hint =
    keys.length > 0
      ? `Those with the most ready messages${paused.length > 0 ? ', and the paused ones' : ''}`
      : `Name a key to ${canPause ? 'pause or ' : ''}purge it`
  return (
    <Card
      title="Keys"
      hint={!named && hint}
      tools={!isReadOnly && <SearchField label="Any key" button="Choose" value={named} onSearch={setNamed} />}
    >
      {rows.length > 0 && (
        <Table
          label="Keys"
          rows={rows}
          keyOf={({ key }) => key}
          columns={[
            { title: 'Key', cell: ({ key }) => <Snippet text={key} /> },
            paused.length > 0 && {
              title: 'State',
              width: 'medium',
              cell: ({ key }) => (paused.includes(key) ? <Badge label={['Paused', 'warning']} /> : <None />),
            },
            {
              title: 'Ready',
              width: 'medium',
              look: 'number',
              cell: ({ key, ready }) =>
                ready ? (
                  <Count value={ready} />
                ) : named ? (
                  <Counted queue={queue} name={key} />
                ) : (
                  `≤ ${count(mostOfOthers)}`
                ),
            },
            {
              title: 'Share',
              width: 'narrow',
              look: 'number',
              cell: ({ ready }) => (ready ? `${Math.round((100 * ready) / total)} %` : <None />),
            },
            !isReadOnly && {
              title: 'Actions',
              width: 'widest',
              look: 'actions',
              // Show Resume even for a key that is not paused, because it also ends the timed pause that a `RetryAfter`
              // has started. Pressing Pause or Resume twice is harmless.
              cell: ({ key }) => (
                <>
                  {canPause && <Action onClick={() => pause(queue, key)}>Pause</Action>}{' '}
                  {canPause && <Action onClick={() => resume(queue, seenPauses(stats, paused), key)}>Resume</Action>}{' '}
                  <Action onClick={() => confirmPurgeKey(queue, key)}>Purge</Action>
                </>
              ),
            },
          ]}
        />
      )}
      {rows.length > 0 && !canPause && !isReadOnly && (
        <p class="card-note">A single key can only be paused in a queue with the setting perKey or rate.perKey.</p>
      )}
    </Card>
  )
}

/** Counts the ready messages of one key with a scan. A `+` marks a scan that stopped early. */
function Counted({ queue, name }: { queue: string; name: string }): JSX.Element {
  const { data } = useAnswer<KeyCount>(urlOf(['queues', queue, 'count-key'], { key: name }), 'scan')
  return data ? <span>{count(data.count) + (data.next ? '+' : '')}</span> : <None />
}

export function FailingKeys({ queue, list, canProbe }: { queue: string; canProbe: boolean; list: FailingKeyList }) {
  return (
    <Card title="Failing keys" hint={describeKeyList(list)}>
      <Table
        label="Failing keys"
        rows={list.items}
        keyOf={({ key }) => key}
        columns={[
          { title: 'Key', width: 'wide', cell: ({ key }) => <Snippet text={key} /> },
          { title: 'Last error', cell: ({ error }) => <Snippet text={error} /> },
          { title: 'Since', width: 'medium', look: 'number', cell: ({ since }) => <When at={since} /> },
          { title: 'Waiting', width: 'narrow', look: 'number', cell: ({ messages }) => <Count value={messages} /> },
          {
            title: 'Actions',
            width: 'wide',
            look: 'actions',
            cell: ({ key }) => (
              <>
                {canProbe && <Action onClick={() => probe(queue, key)}>Probe now</Action>}{' '}
                <Action onClick={() => confirmPurgeKey(queue, key)}>Purge</Action>
              </>
            ),
          },
        ]}
      />
    </Card>
  )
}

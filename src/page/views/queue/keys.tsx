import type { QueueStats } from '../../../contract/driver.js'
import type { FailingKeyList } from '../../../diagnosis/failing-keys.js'
import { describeKeyList } from '../../../diagnosis/words.js'
import { confirmPurgeKey } from '../../dialogs/purge-key.js'
import { Action } from '../../parts/controls.js'
import { Card } from '../../parts/layout.js'
import { Table } from '../../parts/table.js'
import { Count, Snippet, When } from '../../parts/text.js'
import { resume } from '../../state/actions.js'

/** Shows which keys have the backlog of a queue. Shows nothing if no key has one. */
export function LargestKeys({ stats: { largestKeys, ready: total } }: { stats: QueueStats }) {
  if (!largestKeys) return null
  return (
    <Card title="Largest backlogs" hint="The keys with the most ready messages">
      <Table
        label="Largest backlogs"
        rows={largestKeys}
        keyOf={({ key }) => key}
        columns={[
          { title: 'Key', cell: ({ key }) => <Snippet text={key} /> },
          { title: 'Ready', width: 'medium', look: 'number', cell: ({ ready }) => <Count value={ready} /> },
          {
            title: 'Share',
            width: 'narrow',
            look: 'number',
            cell: ({ ready }) => `${Math.round((100 * ready) / total)} %`,
          },
        ]}
      />
    </Card>
  )
}

export function FailingKeys({ queue, list, canResume }: { queue: string; canResume: boolean; list: FailingKeyList }) {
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
                {canResume && <Action onClick={() => resume(queue, key)}>Resume</Action>}{' '}
                <Action onClick={() => confirmPurgeKey(queue, key)}>Purge</Action>
              </>
            ),
          },
        ]}
      />
    </Card>
  )
}

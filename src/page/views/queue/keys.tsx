import type { QueueStats } from '../../../contract/driver.js'
import { Card } from '../../parts/layout.js'
import { Table } from '../../parts/table.js'
import { Count, Snippet } from '../../parts/text.js'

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

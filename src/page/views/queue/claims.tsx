/** The "Claimed" card of the queue view. */

import type { QueueHistory } from '../../../http/dashboard/answers.ts'
import { Card } from '../../parts/layout.tsx'
import { Empty } from '../../parts/states.tsx'
import { Table } from '../../parts/table.tsx'
import { Snippet, When } from '../../parts/text.tsx'
import { useAbout } from '../../state/about.ts'
import { count } from '../../text/format.ts'
import { Progress } from '../messages/progress.tsx'
import { MessageLink } from '../messages/table.tsx'

/** The number of rows that fit in the fixed-height card. The Messages card lists the rest. */
const ROWS = 5

/** Shows which consumer holds which message. */
export function Claims({ queue, claims, total }: { queue: string; claims: QueueHistory['claims']; total: number }) {
  const { hidesPayloads } = useAbout()
  const rows = claims.slice(0, ROWS)
  const hint = total > rows.length && rows.length > 0 && `The oldest ${rows.length} of ${count(total)}`
  return (
    <Card title="Claimed" hint={hint} class="claims">
      {rows.length === 0 ? (
        <Empty icon="idle" title={total === 0 ? 'No worker holds a message now' : 'The claims have just ended'} />
      ) : (
        <Table
          label="Claims"
          rows={rows}
          keyOf={({ id }) => id}
          columns={[
            { title: 'Message', cell: ({ id }) => <MessageLink queue={queue} id={id} /> },
            rows.some(({ key }) => key !== undefined) && { title: 'Key', cell: ({ key }) => <Snippet text={key} /> },
            { title: 'Consumer', cell: ({ consumer }) => <Snippet text={consumer} /> },
            !hidesPayloads && { title: 'Progress', width: 'widest', cell: (claim) => <Progress {...claim} /> },
            { title: 'Attempt', width: 'narrow', look: 'number', cell: ({ attempt }) => attempt },
            { title: 'Since', width: 'medium', look: 'number', cell: ({ claimedAt }) => <When at={claimedAt} /> },
          ]}
        />
      )}
    </Card>
  )
}

/**
 * The card in the queue and workflow views that lists the keys with their own limits. It renders nothing if there are
 * none.
 */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { KeyLimits } from '../../contract/driver/driver.ts'
import type { KeyLimitsPage } from '../../http/dashboard/answers.ts'
import { useAnswer } from '../state/use-answer.ts'
import { urlOf } from '../text/address.ts'
import { count } from '../text/format.ts'
import { SearchField } from './controls.tsx'
import { Card } from './layout.tsx'
import { Empty, Loaded } from './states.tsx'
import { Table } from './table.tsx'
import { Count, None, Snippet } from './text.tsx'

const ROWS = 10
const TITLE = 'Limits of single keys'

export function KeyLimitsCard({ path }: { path: readonly string[] }): JSX.Element | null {
  const [key, setKey] = useState('')
  const { data } = useAnswer<KeyLimitsPage>(urlOf(path, { limit: String(ROWS) }), 'scan')
  if (!data?.items.length) return null
  return (
    <Card
      title={TITLE}
      hint={data.next && !key ? `The first ${ROWS} keys` : 'These limits override the per-key defaults'}
      tools={<SearchField label="Limits of key" value={key} button="Show" onSearch={setKey} />}
    >
      {key ? <OneKey url={urlOf(path, { key })} /> : <Rows {...data} />}
    </Card>
  )
}

function OneKey({ url }: { url: string }): JSX.Element {
  return (
    <Loaded answer={useAnswer<KeyLimitsPage>(url, 'scan')}>
      {(page) =>
        page.items.length > 0 ? <Rows {...page} /> : <Empty icon="search" title="This key has no limits of its own" />
      }
    </Loaded>
  )
}

function Rows({ items }: KeyLimitsPage): JSX.Element {
  return (
    <Table
      label={TITLE}
      rows={items}
      keyOf={({ key }) => key}
      columns={[
        { title: 'Key', cell: ({ key }) => <Snippet text={key} /> },
        { title: 'Concurrency', width: 'medium', look: 'number', cell: ({ limits }) => numberCell(limits.concurrency) },
        { title: 'Rate', width: 'narrow', look: 'number', cell: ({ limits }) => numberCell(limits.rate?.limit) },
        { title: 'Rate limits', cell: ({ limits }) => namedCell(limits) },
      ]}
    />
  )
}

function numberCell(value: number | undefined): JSX.Element {
  return value ? <Count value={value} /> : <None />
}

function namedCell({ rateLimits = {} }: KeyLimits): JSX.Element {
  const named = Object.entries(rateLimits).map(([name, limit]) => `${name}: ${count(limit)}`)
  return named.length > 0 ? <Snippet text={named.join(', ')} /> : <None />
}

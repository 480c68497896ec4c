/** The generic `Table` component that the dashboard's lists of messages, runs, keys and schedules use. */

import type { ComponentChildren } from 'preact'

export interface Column<Row> {
  title: string
  /**
   * The fixed width of the column, so that new values do not shift the layout. Columns without a width share the
   * remaining space.
   */
  width?: 'narrow' | 'medium' | 'wide' | 'widest'
  look?: 'number' | 'actions'
  cell: (row: Row) => ComponentChildren
}

interface TableProps<Row> {
  label: string
  /** The columns, of which the first is the row header. `false` entries are skipped. */
  columns: readonly (Column<Row> | false)[]
  rows: readonly Row[]
  keyOf: (row: Row) => string
}

/** A responsive table. On a phone each row becomes a block, and each cell shows its column's title. */
export function Table<Row>({ label, columns, rows, keyOf }: TableProps<Row>) {
  const shown = columns.filter((column) => column !== false)
  return (
    <table class="table" aria-label={label}>
      <thead>
        <tr>
          {shown.map(({ title, width = '', look = '' }) => (
            <th key={title} scope="col" class={`${width} ${look}`}>
              <span class={look === 'actions' ? 'unseen' : undefined}>{title}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={keyOf(row)}>
            {shown.map(({ title, width = 'fluid', look = '', cell }, index) =>
              index === 0 ? (
                <th key={title} scope="row">
                  {cell(row)}
                </th>
              ) : (
                <td key={title} class={`${width} ${look}`} data-title={title}>
                  {cell(row)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

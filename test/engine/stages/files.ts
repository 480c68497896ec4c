/** The files that `children/loader.ts` loads into PostgreSQL, and the rows that each must leave there. */

export interface Line {
  readonly file: number
  readonly line: number
  readonly kind: 'click' | 'order'
}

/** Some files are empty, and some are longer than a batch. */
export function linesOf(file: number): Line[] {
  return Array.from({ length: (file * 7) % 41 }, (_, line) => ({
    file,
    line,
    kind: (file + line) % 3 ? 'click' : 'order',
  }))
}

export function countryOf({ file, line }: Line): string {
  return `country ${(file + line) % 5}`
}

/** Each row as `table line country`. An order also leaves a row in the table `audit`. */
export function rowsOf(file: number): string[] {
  return linesOf(file).flatMap((each) =>
    (each.kind === 'click' ? ['clicks'] : ['orders', 'audit']).map(
      (table) => `${table} ${each.line} ${countryOf(each)}`,
    ),
  )
}

/** Reads the text of a marble diagram, for the site's pictures and for the test that runs it. docs/manual/operators.md has the legend. */

export interface Row {
  readonly label: string
  /** One character for each frame. */
  readonly marks: string
  /** In the row of a message's claims: how each claim has ended. */
  readonly outcomes: readonly string[]
}

export interface Diagram {
  /** The operators, as the arguments of `pipe`. */
  readonly pipeline: string
  readonly rows: readonly Row[]
}

/** Returns `undefined` for any other text. */
export function parseDiagram(text: string): Diagram | undefined {
  const [pipeline = '', body = ''] = text.trimEnd().split('\n\n')
  if (!/^claim \w +\^/m.test(body)) return undefined
  // The first row is a queue, which has a mark in frame 0.
  const start = body.search(/(?<= {2})\S/)
  const rows = body.split('\n').map((line) => {
    const [marks = '', outcomes] = line.slice(start).split(/(?<=!) (?=\w)/)
    return { label: line.slice(0, start).trimEnd(), marks, outcomes: outcomes?.split(', ') ?? [] }
  })
  return { pipeline, rows }
}

/**
 * A rule for the Markdown renderer, which draws each marble diagram as a picture. The picture is a CSS grid with a column for each frame,
 * and not an SVG, so that a narrow screen shrinks the frames but not the letters. `theme/diagram.css` has the shapes.
 */
import type { MarkdownRenderer } from 'vitepress'
import { parseDiagram, type Row } from '../diagram.ts'

/** A claim, a stop, or a name with the rest of its call. */
const SHAPE = /\^-*!|\||(?:(\w)|\((\w+)\))(=*[=#/])?/g
const ENDS: Readonly<Record<string, string>> = { '#': 'failed', '/': 'aborted' }

interface Shape {
  readonly kind: 'marble' | 'call' | 'claim' | 'stop'
  /** The letter of a message, the digit of a part, or the members of a batch. */
  readonly name: string
  readonly frame: number
  readonly frames: number
  readonly end?: string | undefined
}

export function drawDiagrams({ renderer, utils }: MarkdownRenderer): void {
  const { fence } = renderer.rules
  renderer.rules.fence = (tokens, index, ...rest) => {
    const diagram = tokens[index]?.info === 'text' && parseDiagram(tokens[index].content)
    if (!diagram) return fence?.(tokens, index, ...rest) ?? ''
    const { pipeline, rows } = diagram
    const frames = Math.max(...rows.map(({ marks }) => marks.length))
    const cells = rows.flatMap((row, at) => [
      `<span class="label" style="grid-row: ${at + 1}">${utils.escapeHtml(row.label)}</span>`,
      `<span class="track" style="grid-row: ${at + 1}"></span>`,
      ...shapesOf(row).map((shape) => drawShape(shape, at + 1)),
      `<span class="outcomes" style="grid-row: ${at + 1}">${utils.escapeHtml(row.outcomes.join(', '))}</span>`,
    ])
    const description = utils.escapeHtml(rows.map(describeRow).join(' '))
    return `<figure class="diagram" v-pre><figcaption>${utils.escapeHtml(pipeline)}</figcaption>
      <div role="img" aria-label="${description}" style="--frames: ${frames}; --rows: ${rows.length}">${cells.join('')}</div></figure>`
  }
}

function shapesOf({ label, marks, outcomes }: Row): Shape[] {
  return [...marks.matchAll(SHAPE)].map(({ 0: text, 1: single, 2: members, 3: rest, index: frame }, at) => {
    if (text === '|') return { kind: 'stop', name: '', frame, frames: 1 }
    const name = single ?? members
    if (!name) return { kind: 'claim', name: label.slice(-1), frame, frames: text.length - 1, end: outcomes[at] }
    return { kind: rest ? 'call' : 'marble', name, frame, frames: text.length, end: ENDS[text.slice(-1)] }
  })
}

function drawShape({ kind, name, frame, frames, end = '' }: Shape, row: number): string {
  const place = `grid-row: ${kind === 'stop' ? '1 / -1' : row}; grid-column: ${frame + 2} / span ${frames}`
  const marbles = kind === 'claim' ? [] : [...name].map((each) => `<b style="${hueOf(each)}">${each}</b>`)
  return `<span class="${kind} ${end}" style="${place}; ${hueOf(name)}">${marbles.join('')}</span>`
}

/** Steps of 135 degrees give eight colours, and keep neighbours far apart. All parts share the eighth. */
function hueOf(name: string): string {
  return `--hue: ${250 + 135 * 'abcdexy'.indexOf(name.charAt(0))}`
}

/** The text for a screen reader. */
function describeRow(row: Row): string {
  const texts = shapesOf(row).map(({ name, frame, frames, end }) => {
    const time = frames === 1 ? `in frame ${frame}` : `from frame ${frame} to ${frame + frames}`
    return [...name, time, end].filter(Boolean).join(' ')
  })
  return `${row.label}: ${texts.join(', ')}.`
}

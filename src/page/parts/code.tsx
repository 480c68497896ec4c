/** Components that display payloads, results and stack traces as code blocks. */
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { Content } from '../../http/dashboard/answers.ts'
import { size } from '../text/format.ts'
import { layOut } from '../text/json.ts'
import { ownFramesOf } from '../text/stack.ts'
import { withLines } from './text.tsx'

/** JSON with more tokens is shown without highlighting, because each coloured token is a DOM element. */
const MAX_COLOURED_TOKENS = 5000

export function Code({ text, isJson }: { text: string; isJson?: boolean }): JSX.Element {
  const content = useMemo(() => (isJson ? coloured(text) : withLines(text)), [text, isJson])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls in its box, and the keyboard must reach it
    <pre class="code" tabIndex={0}>
      {content}
    </pre>
  )
}

/**
 * Shows the stack frames of the user's code. The frames of Millrace and Node are collapsed, because they would fill a
 * phone's screen.
 */
export function Stack({ stack }: { stack: string }): JSX.Element {
  const own = ownFramesOf(stack).join('\n')
  return (
    <div class="code frames">
      {own !== '' && <div>{withLines(own)}</div>}
      {own !== stack && (
        <details>
          <summary>Whole stack</summary>
          {withLines(stack)}
        </details>
      )}
    </div>
  )
}

function coloured(json: string) {
  const tokens = layOut(json)
  if (tokens.length > MAX_COLOURED_TOKENS) return withLines(tokens.map(({ text }) => text).join(''))
  return tokens.map(({ kind, text }, index) => (
    <span key={index} class={`json-${kind}`}>
      {withLines(text)}
    </span>
  ))
}

export function Stored({ content: { format, text, bytes, isCut } }: { content: Content }) {
  return (
    <>
      <Code text={text} isJson={format === 'json'} />
      {isCut && <p class="card-note">This is only the beginning of {size(bytes)}. The rest is not shown.</p>}
    </>
  )
}

export function describeContent({ format, bytes }: Content): string {
  return `${{ json: 'JSON', text: 'Text', base64: 'Bytes in Base64' }[format]} · ${size(bytes)}`
}

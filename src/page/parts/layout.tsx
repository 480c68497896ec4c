/** The layout components of the dashboard's views: the heading, cards, and lists of labelled values. */
import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect } from 'preact/hooks'
import { escaped } from '../../contract/text/safe-text.ts'
import { Text } from './text.tsx'

/** Titles longer than this get a smaller font, so that they do not fill a phone's screen. */
const LONG_TITLE = 48

interface HeadingProps {
  title: string
  /** The breadcrumbs: the parent views, outermost first. */
  trail?: readonly (readonly [title: string, href: string])[]
  badge?: ComponentChildren
  summary?: ComponentChildren
  children?: ComponentChildren
}

export function Heading({ title, trail, badge, summary, children }: HeadingProps) {
  useLayoutEffect(() => {
    document.title = `${escaped(title)} · Millrace`
  }, [title])
  return (
    <div class="heading">
      <div class="heading-text">
        {trail && (
          <nav class="trail" aria-label="Breadcrumb">
            {trail.map(([name, href]) => (
              <a key={href} href={href}>
                <Text>{name}</Text>
              </a>
            ))}
          </nav>
        )}
        <div class="row">
          <h1 tabIndex={-1} class={title.length > LONG_TITLE ? 'long' : undefined}>
            <Text>{title}</Text>
          </h1>
          {badge}
        </div>
        {summary && <p class="summary">{summary}</p>}
      </div>
      <div class="row heading-tools">{children}</div>
    </div>
  )
}

interface CardProps {
  title: string
  hint?: ComponentChildren
  tools?: ComponentChildren
  class?: string
  children: ComponentChildren
}

export function Card({ title, hint, tools, class: look = '', children }: CardProps) {
  const id = useId()
  return (
    <section class={`card ${look}`} aria-labelledby={id}>
      <div class="card-head">
        <div class="card-title">
          <h2 id={id}>{title}</h2>
          {hint && <span class="hint">{hint}</span>}
        </div>
        {tools}
      </div>
      {children}
    </section>
  )
}

export type Fact = readonly [name: string, value: ComponentChildren]

/** A list of labelled values. It omits `undefined` values, and escapes strings as untrusted text. */
export function Facts({ facts }: { facts: readonly Fact[] }) {
  return (
    <dl class="facts">
      {facts
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <div key={name}>
            <dt>
              <Text>{name}</Text>
            </dt>
            <dd>{typeof value === 'string' ? <Text>{value}</Text> : value}</dd>
          </div>
        ))}
    </dl>
  )
}

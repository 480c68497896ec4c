/** Buttons, tabs and fields. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { useAbout } from '../state/about.js'
import { readAgain } from '../state/live.js'
import { timeOfDay } from '../text/format.js'
import { Icon, type IconName } from './icon.js'

interface ButtonProps {
  icon?: IconName
  look?: 'primary' | 'quiet' | undefined
  onClick: () => unknown
  children: ComponentChildren
}

/** Ignores clicks until the promise of the last one has settled. It is never `disabled`, which would drop the focus. */
export function Button({ icon, look, onClick, children }: ButtonProps) {
  const [isBusy, setBusy] = useState(false)
  const press = async () => {
    setBusy(true)
    try {
      await onClick()
    } finally {
      setBusy(false)
    }
  }
  return (
    <button type="button" class={`button ${look ?? ''}`} aria-disabled={isBusy} onClick={() => isBusy || void press()}>
      {icon && <Icon name={icon} />}
      {children}
    </button>
  )
}

/** A button that changes the store. A read-only dashboard has none. */
export function Action(props: ButtonProps) {
  return useAbout().isReadOnly ? null : <Button {...props} />
}

export function IconButton({ icon, label, onClick }: { icon: IconName; label: string; onClick: () => void }) {
  return (
    <button type="button" class="button quiet square" aria-label={label} title={label} onClick={onClick}>
      <Icon name={icon} />
    </button>
  )
}

export function LinkButton({ href, children }: { href: string; children: ComponentChildren }) {
  return (
    <a class="button" href={href}>
      {children}
      <Icon name="arrow" />
    </a>
  )
}

/** Stands beside an answer that the dashboard does not poll. */
export function Refresh({ at }: { at: number | undefined }) {
  return (
    <span class="row">
      {at !== undefined && <span class="hint">As of {timeOfDay(at)}</span>}
      <Button icon="retry" look="quiet" onClick={readAgain}>
        Refresh
      </Button>
    </span>
  )
}

interface Tab {
  href: string
  isCurrent: boolean
  title: ComponentChildren
}

export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(({ href, isCurrent, title }, index) => (
        <a key={index} href={href} aria-current={isCurrent ? 'true' : undefined}>
          {title}
        </a>
      ))}
    </nav>
  )
}

interface SearchProps {
  label: string
  value?: string | undefined
  /** With a button, the field waits for Enter. Without one, it reports each letter. */
  button?: string
  onSearch: (text: string) => void
}

export function SearchField({ label, value = '', button, onSearch }: SearchProps) {
  const [text, setText] = useState(value)
  useLayoutEffect(() => setText(value), [value])
  const onInput = (typed: string) => {
    setText(typed)
    if (!button || (typed === '' && value !== '')) onSearch(typed)
  }
  return (
    <form class="search" onSubmit={submitting(() => onSearch(text))}>
      <Icon name="search" />
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
      />
      {button && <button type="submit">{button}</button>}
    </form>
  )
}

/** Keeps a form from loading another page. */
export function submitting(onSubmit: () => unknown): (event: Event) => void {
  return (event) => {
    event.preventDefault()
    onSubmit()
  }
}

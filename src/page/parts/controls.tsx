/** The buttons, tabs and search field that the dashboard's views share. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { useAbout } from '../state/about.ts'
import { Icon, type IconName } from './icon.tsx'

interface ButtonProps {
  icon?: IconName
  look?: 'primary' | 'quiet' | undefined
  onClick: () => unknown
  children: ComponentChildren
}

/**
 * The minimum time for which an action button stays busy, if its click handler returns a promise. Its label may change,
 * as from "Pause" to "Resume", so a quick second click could undo the first.
 */
const SETTLE_MS = 1000

/**
 * A button that ignores clicks while the promise of its last click is pending. It uses `aria-disabled`, because
 * `disabled` would drop the focus.
 */
export function Button({ icon, look, onClick, children, isChange }: ButtonProps & { isChange?: true }) {
  const [isBusy, setBusy] = useState(false)
  const press = async (event: MouseEvent) => {
    if (isBusy || (isChange && isRepeat(event))) return
    const work = onClick()
    if (!(work instanceof Promise)) return
    setBusy(true)
    await Promise.allSettled([work, isChange && new Promise((resolve) => setTimeout(resolve, SETTLE_MS))])
    setBusy(false)
  }
  return (
    <button type="button" class={`button ${look ?? ''}`} aria-disabled={isBusy} onClick={press}>
      {icon && <Icon name={icon} />}
      {children}
    </button>
  )
}

/** A button for an action that changes the store. It renders nothing in a read-only dashboard. */
export function Action(props: ButtonProps) {
  return useAbout().isReadOnly ? null : <Button {...props} isChange />
}

/**
 * Whether a click is the second of a double click. That click could hit another button, or a dialog that the first
 * click opened.
 */
export function isRepeat({ detail }: MouseEvent): boolean {
  return detail > 1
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
  /**
   * The label of a submit button. With it, the field searches on Enter, on a click, and when the user clears an active
   * search. Without it, the field searches on every keystroke.
   */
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
    <form class="search" onSubmit={submitting(() => onSearch(text.trim()))}>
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

/** Wraps a submit handler so that the browser does not navigate. */
export function submitting(onSubmit: () => unknown): (event: Event) => void {
  return (event) => {
    event.preventDefault()
    onSubmit()
  }
}

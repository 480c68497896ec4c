/** Buttons, tabs and fields. */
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

/** A button that has made a change stays busy so long. Its label may be another one by then, as "Resume" after "Pause". */
const SETTLE_MS = 1000

/** Ignores clicks until the promise of the last one has settled. It is never `disabled`, which would drop the focus. */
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

/** A button that changes the store, by a function of `state/actions.ts` or of a dialog. A read-only dashboard has none. */
export function Action(props: ButtonProps) {
  return useAbout().isReadOnly ? null : <Button {...props} isChange />
}

/** The second click of a double click may meet another button, or a dialog that the first has opened. */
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

/** Keeps a form from loading another page. */
export function submitting(onSubmit: () => unknown): (event: Event) => void {
  return (event) => {
    event.preventDefault()
    onSubmit()
  }
}

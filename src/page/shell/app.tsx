/**
 * The root component of the dashboard, which `main.tsx` renders. It shows the top bar, the login form or the current
 * view, and the dialogs and notices.
 */

import type { ComponentChildren } from 'preact'
import { useErrorBoundary, useLayoutEffect, useRef } from 'preact/hooks'
import type { About } from '../../http/dashboard/answers.ts'
import { Button, IconButton } from '../parts/controls.tsx'
import { Icon } from '../parts/icon.tsx'
import { Heading } from '../parts/layout.tsx'
import { Empty, Loaded } from '../parts/states.tsx'
import { Text } from '../parts/text.tsx'
import { AboutContext } from '../state/about.ts'
import { refusals } from '../state/live.ts'
import { address } from '../state/navigation.ts'
import { dialog, dismiss, notices } from '../state/overlays.ts'
import { useAnswer } from '../state/use-answer.ts'
import { hrefOf } from '../text/address.ts'
import { KeyForm } from './key-form.tsx'
import { viewAt } from './routes.tsx'
import { TopBar } from './top-bar.tsx'

export function App() {
  // Request `GET /about` again whenever the server refuses to send a view its data. `authorize` may deny a single
  // queue, so only a refusal of `/about` proves that the access key is wrong.
  const about = useAnswer<About>('about', 'once', refusals.value)
  const current = address.value
  const { section, view } = viewAt(current)
  const isLocked = about.error?.isRefusal === true
  const href = hrefOf(current.path)
  useFocusOnHeading(href)
  useLayoutEffect(keepFocusInView, [])
  return (
    <>
      <button type="button" class="button skip" onClick={focusHeading}>
        Skip to content
      </button>
      <TopBar section={section} about={about.data} />
      <main class="stack">
        {isLocked && <KeyForm />}
        {about.error && !isLocked && !about.data && <Heading title="Dashboard" />}
        {!isLocked && !about.data && <Loaded answer={about}>{() => null}</Loaded>}
        {about.data && (
          <AboutContext.Provider value={about.data}>
            <Boundary key={href}>{view}</Boundary>
          </AboutContext.Provider>
        )}
      </main>
      <Overlays />
    </>
  )
}

/**
 * Moves the focus to the heading after navigation, so that a screen reader announces the new view, and Tab continues
 * from there.
 */
function useFocusOnHeading(href: string): void {
  const shown = useRef(href)
  useLayoutEffect(() => {
    if (shown.current === href) return
    shown.current = href
    scrollTo(0, 0)
    focusHeading()
  }, [href])
}

/**
 * Moves the focus to the heading if the focused element is removed, which often happens to a button after its action.
 */
function keepFocusInView(): () => void {
  let focused: EventTarget | null = null
  const remember = ({ target }: Event) => {
    focused = target
  }
  const observer = new MutationObserver(() => {
    if (focused instanceof Node && !focused.isConnected && document.activeElement === document.body) focusHeading()
  })
  observer.observe(document.body, { childList: true, subtree: true })
  addEventListener('focusin', remember)
  return () => {
    observer.disconnect()
    removeEventListener('focusin', remember)
  }
}

function focusHeading(): void {
  document.querySelector('h1')?.focus({ preventScroll: true })
}

/** An error boundary that replaces a crashed view, so that its last numbers do not stay on screen and look live. */
function Boundary({ children }: { children: ComponentChildren }) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown))
  if (!error) return children
  const reload = <Button onClick={() => location.reload()}>Reload</Button>
  return (
    <div class="card" role="alert">
      <Empty icon="alarm" tone="alarm" title="This view has failed" action={reload}>
        <Text>{String(error)}</Text>
      </Empty>
    </div>
  )
}

function Overlays() {
  return (
    <>
      {dialog.value}
      <div class="notices" role="status" aria-atomic="false">
        {notices.value.map((notice) => (
          <div key={notice} class={`notice ${notice[1]}`}>
            <Icon name={notice[1]} />
            <p>
              <Text>{notice[0]}</Text>
            </p>
            <IconButton icon="close" label="Dismiss" onClick={() => dismiss(notice)} />
          </div>
        ))}
      </div>
    </>
  )
}

import { useLayoutEffect, useRef } from 'preact/hooks'
import { submitting } from '../parts/controls.tsx'
import { Icon } from '../parts/icon.tsx'
import { readAgain } from '../state/live.ts'
import { key } from '../state/navigation.ts'
import { keyIn } from '../text/address.ts'

/**
 * The login form, shown after the server has refused the access key. The URL is kept, so the requested view opens
 * afterwards.
 */
export function KeyForm() {
  const field = useRef<HTMLInputElement>(null)
  const isWrong = key.value !== ''
  useLayoutEffect(() => {
    document.title = 'Enter the key · Millrace'
    field.current?.focus()
  }, [])
  const onSubmit = () => {
    const text = field.current?.value.trim() ?? ''
    // Also accept the whole URL that `millrace serve` prints, because people paste that.
    key.value = keyIn(text.replace(/^[^#]*/, '')) ?? text
    readAgain()
  }
  return (
    <form class="card key-form" onSubmit={submitting(onSubmit)}>
      <span class="empty-icon idle">
        <Icon name="lock" />
      </span>
      <h1 tabIndex={-1}>Enter the key</h1>
      <p>
        <code>millrace serve</code> prints it when it starts, or takes it from <code>MILLRACE_KEY</code>. If this page
        is part of an application, sign in there and reload.
      </p>
      <label class="field">
        Key
        <input ref={field} type="password" required autocomplete="off" aria-invalid={isWrong} />
      </label>
      {isWrong && (
        <p class="hint invalid" role="alert">
          The server has refused the key. The server may have restarted with a new key.
        </p>
      )}
      <button type="submit" class="button primary">
        Open the dashboard
      </button>
    </form>
  )
}

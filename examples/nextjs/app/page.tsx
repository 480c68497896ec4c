'use client'
import { type ReactNode, useActionState } from 'react'
import { enqueueMail } from './actions'

export default function Home(): ReactNode {
  const [status, action] = useActionState(enqueueMail, '')
  return (
    <main>
      <h1>Send a welcome mail</h1>
      <form action={action}>
        <label>
          Address <input name="to" type="email" required />
        </label>{' '}
        <button type="submit">Send</button>
      </form>
      <p role="status">{status}</p>
      <a href="/ops">Open the dashboard</a>
    </main>
  )
}

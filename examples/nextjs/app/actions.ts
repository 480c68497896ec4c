'use server'
import { queues } from '@/lib/queues'

/** Returns the text that the form shows. */
export async function enqueueMail(_previous: string, form: FormData): Promise<string> {
  const to = form.get('to')
  if (typeof to !== 'string' || !to.includes('@')) return 'Enter a mail address.'
  await queues().mails.enqueue({ to })
  return `The mail to ${to} is in the queue.`
}

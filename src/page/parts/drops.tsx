import type { JSX } from 'preact'
import type { QueueHistory } from '../../http/dashboard/answers.ts'
import { useAnswer } from '../state/use-answer.ts'
import { urlOf } from '../text/address.ts'

/** Warns in a dialog that enqueuing may delete an old message, if the queue has `whenFull: 'dropOldest'`. */
export function DropWarning({ queue }: { queue: string }): JSX.Element | null {
  const { data } = useAnswer<QueueHistory>(urlOf(['queues', queue, 'history']))
  if (data?.settings.limits.whenFull !== 'dropOldest') return null
  const { stats, settings } = data
  const isFull = stats.ready + stats.delayed + stats.claimed >= (settings.limits.maxLength ?? Number.POSITIVE_INFINITY)
  return (
    <p class={isFull ? 'invalid' : undefined}>
      {isFull ? 'This queue is full, so' : 'If this queue or the key is full,'} it deletes its oldest ready message to
      make room.
    </p>
  )
}

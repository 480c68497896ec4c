/**
 * The confirmation dialog for purging the messages of one key. The dialog requests its own count of those messages,
 * because the count in the table of failing keys omits messages that are scheduled for later.
 */
import { useLayoutEffect, useState } from 'preact/hooks'
import type { KeyCount } from '../../http/dashboard/answers.ts'
import { Button } from '../parts/controls.tsx'
import { Text } from '../parts/text.tsx'
import { purgeKey } from '../state/actions.ts'
import { get, type RequestError, SLOW_MS } from '../state/api.ts'
import { closeDialog, dialog } from '../state/overlays.ts'
import { urlOf } from '../text/address.ts'
import { count, counted, sentence } from '../text/format.ts'
import { quotedInFull } from '../text/names.ts'
import { Dialog } from './dialog.tsx'

interface Tally {
  readonly ready: number
  readonly delayed: number
  readonly lastEnqueuedAt: number
  readonly isComplete?: true
  readonly error?: RequestError
}

export function confirmPurgeKey(queue: string, key: string): void {
  dialog.value = <PurgeKeyDialog queue={queue} name={key} />
}

/**
 * Counts the key's ready and delayed messages. It calls `report` with partial counts for a long queue, and with the
 * final count or the error.
 */
async function countKey(
  queue: string,
  key: string,
  signal: AbortSignal,
  report: (tally: Tally) => void,
): Promise<void> {
  const found = { ready: 0, delayed: 0, lastEnqueuedAt: 0 }
  try {
    for (const state of ['delayed', 'ready'] as const) {
      let after: string | undefined
      do {
        const step = await get<KeyCount>(urlOf(['queues', queue, 'count-key'], { key, state, after }), signal, SLOW_MS)
        found[state] += step.count
        found.lastEnqueuedAt = Math.max(found.lastEnqueuedAt, step.lastEnqueuedAt ?? 0)
        after = step.next
        if (after) report({ ...found })
      } while (after)
    }
    report({ ...found, isComplete: true })
  } catch (error) {
    report({ ...found, error: error as RequestError })
  }
}

/**
 * The dialog also offers the purge while a long count is still running, and after `authorize` has refused the count.
 */
function PurgeKeyDialog({ queue, name }: { queue: string; name: string }) {
  const [tally, setTally] = useState<Tally>()
  useLayoutEffect(() => {
    const closed = new AbortController()
    void countKey(queue, name, closed.signal, setTally)
    return () => closed.abort()
  }, [])
  const buttons = (
    <>
      <Button onClick={closeDialog}>Keep it</Button>
      {tally && !isEmpty(tally) && (
        <button type="submit" class="button danger">
          Purge key
        </button>
      )}
    </>
  )
  const onSubmit = () => {
    closeDialog()
    return purgeKey(queue, name, tally?.isComplete && tally.lastEnqueuedAt)
  }
  const which = tally?.isComplete ? `${count(tally.ready)} ready and ${count(tally.delayed)}` : 'all ready and'
  const effect = `The store deletes ${which} delayed messages of key ${quotedInFull(name)}, including those that are planned for later.`
  return (
    <Dialog title={titleOf(tally)} buttons={buttons} onSubmit={onSubmit}>
      <p>
        <Text>{effect}</Text> Running handlers continue. This cannot be undone.
      </p>
      {tally?.error && (
        <p class="invalid" role="alert">
          The count has failed. <Text>{sentence(tally.error.message)}</Text>
        </p>
      )}
    </Dialog>
  )
}

function isEmpty({ ready, delayed, isComplete }: Tally): boolean {
  return isComplete === true && ready + delayed === 0
}

function titleOf(tally: Tally | undefined): string {
  if (!tally) return 'Counting messages…'
  if (tally.error) return 'Purge an unknown number of messages?'
  if (isEmpty(tally)) return 'No message of this key waits'
  const messages = counted(tally.ready + tally.delayed, 'message')
  return tally.isComplete ? `Purge ${messages}?` : `Still counting. Purge at least ${messages}?`
}

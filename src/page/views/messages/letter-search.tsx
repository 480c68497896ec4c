/**
 * Finds a dead letter that `deadLetter({ to })` has moved to another queue, given its original id. The message view
 * needs a search for that, because the other queue stores the dead letter under a different id.
 */
import type { QueueHistory, SearchResult } from '../../../http/dashboard/answers.ts'
import { Card } from '../../parts/layout.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { links, urlOf } from '../../text/address.ts'
import { queueTitle, quoted } from '../../text/names.ts'
import { Found } from './found.tsx'

interface LetterSearchProps {
  /** The dead letter's original queue, or the queue that holds it. */
  queue: string
  id: string
  /** If `true`, a single match is opened directly, because the view has nothing else to show. */
  mayOpen: boolean
  /** The queue to which the message has moved, if that is known. */
  holder: string | undefined
  /** Called with `'found'` for a match, or with `'gone'` if the known `holder` no longer has the dead letter. */
  onResult: (result: 'found' | 'gone') => void
}

export function LetterSearch({ queue, id, mayOpen, holder: known, onResult: report }: LetterSearchProps) {
  const { routedFrom, routedTo = [] } = useAnswer<QueueHistory>(urlOf(['queues', queue, 'history']), 'scan').data ?? {}
  const holders = known ? [known] : [...(routedFrom ? [queue] : []), ...routedTo]
  return holders.map((holder) => {
    const onResult = ({ messages: [letter, another], next }: SearchResult) => {
      if (!letter) return known && !next && report('gone')
      report('found')
      if (mayOpen && holders.length === 1 && !another && !next) location.replace(links.message(holder, letter.id))
    }
    return (
      <Card key={holder} title={`Dead letters with this id in ${quoted(queueTitle(holder))}`}>
        <Found
          queue={holder}
          state={undefined}
          origin={holder === queue ? undefined : queue}
          originId={id}
          onResult={onResult}
        />
      </Card>
    )
  })
}

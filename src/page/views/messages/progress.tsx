/** Components that show a message's progress, in tables and in the message view. */
import { isPartsProgress } from '../../../contract/reserved/parts-progress.ts'
import { escaped } from '../../../contract/text/safe-text.ts'
import type { Content, Message } from '../../../http/dashboard/answers.ts'
import { None } from '../../parts/text.tsx'
import { shareOf } from '../../text/progress.ts'

/**
 * A table cell with the handler's progress, or else the number of finished rows of a message that an operator has
 * split. The text wraps, because the numbers often come last.
 */
export function Progress({ progress, parts }: Pick<Message, 'progress' | 'parts'>) {
  if (!progress || isPartsProgress(progress.text)) return parts ? <span class="progress soft">{parts}</span> : <None />
  const fields = escaped(progress.text).split(/(?<=,)/)
  return (
    <>
      <ProgressBar {...progress} />
      <bdi class="progress mono soft">
        {fields.flatMap((field, index) => [field, <wbr key={index} />])}
        {progress.isCut && '…'}
      </bdi>
    </>
  )
}

export function ProgressBar({ text }: Content) {
  const share = shareOf(text)
  if (share === undefined) return null
  return <progress class="progress-bar" value={share} aria-label="Progress" />
}

/** Formats and quotes queue names and other user-provided text for display in the dashboard. */
import { partsOfTopic } from '../../contract/reserved/names.ts'

/** Returns the display name of a queue. A topic's group `@topic/news/mail` becomes `news › mail`. */
export function queueTitle(queue: string): string {
  const { topic = queue, group } = partsOfTopic(queue) ?? {}
  return group === undefined ? topic : `${topic} › ${group}`
}

/** Quotes text without truncating it, for confirmation dialogs, where two names may differ only at their ends. */
export function quotedInFull(text: string): string {
  return `“${text}”`
}

/**
 * Quotes user-provided text for a sentence. It truncates long text, which would push the rest of the sentence out of
 * view.
 */
export function quoted(text: string): string {
  const letters = [...text]
  return quotedInFull(letters.length > 80 ? `${letters.slice(0, 80).join('')}…` : text)
}

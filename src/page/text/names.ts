/** Names of the store, as people read them. */
import { partsOfTopic } from '../../contract/reserved/names.ts'

/** `@topic/news/mail` becomes `news › mail`. */
export function queueTitle(queue: string): string {
  const { topic = queue, group } = partsOfTopic(queue) ?? {}
  return group === undefined ? topic : `${topic} › ${group}`
}

/** For a question before a change. Two names may differ only at their ends, so the user must see all of the name. */
export function quotedInFull(text: string): string {
  return `“${text}”`
}

/** Quotes users' text inside a sentence. It cuts a long one, which would push the sentence out of sight. */
export function quoted(text: string): string {
  const letters = [...text]
  return quotedInFull(letters.length > 80 ? `${letters.slice(0, 80).join('')}…` : text)
}

/** Names of the store, as people read them. */
import { partsOfTopic } from '../../contract/names.js'

/** `@topic/news/mail` becomes `news › mail`. */
export function queueTitle(queue: string): string {
  const { topic = queue, group } = partsOfTopic(queue) ?? {}
  return group === undefined ? topic : `${topic} › ${group}`
}

/** Quotes users' text inside a sentence. It cuts a long one, which would push the sentence out of sight. */
export function quoted(text: string): string {
  const letters = [...text]
  return `“${letters.length > 80 ? `${letters.slice(0, 80).join('')}…` : text}”`
}

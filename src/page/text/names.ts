/** Names of the store, as people read them. */
import { topicOf } from '../../contract/names.js'

/** `@topic/news/mail` becomes `news › mail`. */
export function queueTitle(queue: string): string {
  if (topicOf(queue) === undefined) return queue
  const parts = queue.split('/').slice(1)
  return parts.map((part) => part.replace(/%(25|2F)/g, decodeURIComponent)).join(' › ')
}

/** Quotes users' text inside a sentence. It cuts a long one, which would push the sentence out of sight. */
export function quoted(text: string): string {
  const letters = [...text]
  return `“${letters.length > 80 ? `${letters.slice(0, 80).join('')}…` : text}”`
}

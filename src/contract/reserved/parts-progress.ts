/**
 * Whether this JSON is the progress value that the engine stores for a split message, rather than a user's own
 * progress. The dashboard's browser code uses this function too, so this file must import nothing.
 */
export function isPartsProgress(json: string): boolean {
  return /^\{"partsDone":\d+(,"waitsUntil":\d+)?\}$/.test(json)
}

/** Whether this JSON is the progress that the engine stores for a split message. The dashboard asks too, so this file imports nothing. */
export function isPartsProgress(json: string): boolean {
  return /^\{"partsDone":\d+(,"waitsUntil":\d+)?\}$/.test(json)
}

/**
 * Whether this JSON is the progress value that the engine stores for a message that an operator such as
 * `flatMapPayload` has split into parts, such as `{"partsDone":8}`. Any other value is a user's own progress. The
 * dashboard's browser code uses this function too, so this file must import nothing.
 */
export function isPartsProgress(json: string): boolean {
  return /^\{"partsDone":\d+(,"waitsUntil":\d+)?\}$/.test(json)
}

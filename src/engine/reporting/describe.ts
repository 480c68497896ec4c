/** An error may be its own cause. */
const MOST_CAUSES = 5
const MAX_FRAMES = 5
const MAX_FRAME_LENGTH = 300

/**
 * Describes anything that user code may throw in one text, for the store and for people. The text names the causes too,
 * because the message of an error such as `fetch failed` alone says nothing.
 */
export function describeReason(reason: unknown, causes = MOST_CAUSES): string {
  try {
    if (typeof reason === 'string') return reason
    // Not `instanceof Error`: an error of another realm would fail that test.
    if (typeof reason === 'object' && reason !== null && 'message' in reason) {
      const { name = 'Error', message, cause } = reason as { name?: unknown; message: unknown; cause?: unknown }
      const text = `${name}: ${message}`
      if (!cause || causes === 0) return text
      const why = describeReason(cause, causes - 1)
      return text.includes(String((cause as Error).message ?? cause)) ? text : `${text}, because of ${why}`
    }
    return JSON.stringify(reason) ?? String(reason)
  } catch {
    return 'an error that cannot be read'
  }
}

/** The first frames of an error's stack, one in each line. Empty for anything without frames. */
export function topOfStack(error: unknown): string {
  try {
    const { stack, message } = error as Error
    // The stack begins with the message, which may quote the frames of another error.
    const lines = (stack as string).replace(message, '').split('\n')
    const frames = lines.filter((line) => line.startsWith('    at ')).slice(0, MAX_FRAMES)
    return frames.map((frame) => frame.trim().slice(0, MAX_FRAME_LENGTH)).join('\n')
  } catch {
    return ''
  }
}

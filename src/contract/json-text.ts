/**
 * Finds the charset of JSON, for all ways into a queue: the codec, HTTP and the command.
 *
 * Windows tools write a byte order mark, or UTF-16. JSON begins with an ASCII character, so its first bytes show both.
 */

type Charset = 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32'

/** Answers `'utf-8'` for all charsets of one byte too. Two bytes are enough to tell UTF-16 from UTF-8. */
export function charsetOf(bytes: Uint8Array): Charset {
  const head = Buffer.from(bytes.subarray(0, 4)).toString('hex')
  if (/^(0000|fffe0000|..000000)/.test(head)) return 'utf-32'
  if (/^(fffe|..00)/.test(head)) return 'utf-16le'
  return /^(feff|00)/.test(head) ? 'utf-16be' : 'utf-8'
}

/** Drops a byte order mark. Throws for bytes that do not fit the charset, which would otherwise become replacement characters. */
export function decodeStrictly(bytes: Uint8Array, charset: string): string {
  const decoder = new TextDecoder(charset, { fatal: true })
  // Without `stream`, Node 20 reads windows-1252 as Latin-1, and loses the euro sign.
  return charset === 'utf-8' ? decoder.decode(bytes) : decoder.decode(bytes, { stream: true }) + decoder.decode()
}

/** Returns the same text in UTF-8, without a byte order mark. Bytes that need no change, or that are no text, stay as they are. */
export function asPlainUtf8(bytes: Uint8Array): Uint8Array {
  const first = bytes[0] ?? 0
  if (first > 0 && first < 0x80 && bytes[1] !== 0) return bytes
  if (first === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return bytes.subarray(3)
  try {
    return Buffer.from(decodeStrictly(bytes, charsetOf(bytes)))
  } catch {
    return bytes
  }
}

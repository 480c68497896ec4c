import { randomBytes } from 'node:crypto'

/** Returns an unguessable string for tokens and ids: 96 random bits, as 16 characters of base64url. */
export function newSecret(): string {
  return randomBytes(12).toString('base64url')
}

import { unwrapped } from '../sources/backend/store-url.ts'

/**
 * Reads an environment variable, and strips the quotes and whitespace that an env file or a secrets file may leave
 * around it.
 */
export function readVariable(name: 'MILLRACE_URL' | 'MILLRACE_KEY'): string | undefined {
  const given = process.env[name]
  return given && unwrapped(given)
}

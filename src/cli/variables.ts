import { unwrapped } from '../sources/backend/store-url.ts'

/** Reads a variable without the quotes and the white space that an env file or a file of secrets leaves around it. */
export function readVariable(name: 'MILLRACE_URL' | 'MILLRACE_KEY'): string | undefined {
  const given = process.env[name]
  return given && unwrapped(given)
}

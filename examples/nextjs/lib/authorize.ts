import { hash } from 'node:crypto'
import type { DashboardAccess } from 'millrace/http'

/** The files of the dashboard hold no data. All other requests need the key. Comparing hashes hides how much of a key is right. */
export function authorize({ action, request }: DashboardAccess): boolean {
  const key = process.env.OPS_KEY
  const given = request.headers.get('authorization') ?? ''
  return action === 'page' || (Boolean(key) && hash('sha256', given) === hash('sha256', `Bearer ${key}`))
}

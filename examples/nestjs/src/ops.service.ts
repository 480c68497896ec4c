import { hash } from 'node:crypto'
import { Inject, Injectable } from '@nestjs/common'
import type { Backend } from 'millrace'
import { type Dashboard, type DashboardAccess, dashboard } from 'millrace/http'
import { BACKEND } from './backend'

@Injectable()
export class OpsService {
  readonly dashboard: Dashboard

  constructor(@Inject(BACKEND) backend: Backend) {
    this.dashboard = dashboard({ backend, authorize })
  }

  // Nest calls this hook before it closes the server, which would wait for the dashboard's streams.
  async onModuleDestroy(): Promise<void> {
    await this.dashboard.close()
  }
}

/** The files of the dashboard hold no data. All other requests need the key. Comparing hashes hides how much of a key is right. */
function authorize({ action, request }: DashboardAccess): boolean {
  const key = process.env.OPS_KEY
  const given = request.headers.get('authorization') ?? ''
  return action === 'page' || (Boolean(key) && hash('sha256', given) === hash('sha256', `Bearer ${key}`))
}

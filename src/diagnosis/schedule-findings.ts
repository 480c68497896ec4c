/**
 * Reports that schedules will not fire, because no process is running `schedules.runWorker()` for them.
 * `millrace status` and the metrics call it, because otherwise only the list of schedules would show that problem.
 */
import type { Backend } from '../contract/driver/driver.ts'
import type { Finding } from '../contract/monitoring/finding.ts'
import { SCHEDULES } from '../contract/reserved/names.ts'
import { Schedules } from '../workflow/index.ts'
import { onDriver } from './open.ts'
import { unreadable } from './unchecked.ts'

/** How many schedules to check. The first alone is not enough, because paused and ended schedules need no worker. */
const SAMPLE = 100

/**
 * Resolves to the findings of one `Schedules`. It never rejects, because a read error becomes a finding. Healthy
 * schedules cost one read.
 */
export async function diagnoseSchedules(backend: Backend, name: string): Promise<Finding[]> {
  try {
    const { ready } = await onDriver(backend, SCHEDULES + name, (driver) => driver.stats())
    if (ready === 0) return []
    const schedules = new Schedules(name, { backend, onWarning() {} })
    const listed = await schedules.list({ limit: SAMPLE }).finally(() => schedules.close())
    if (!listed.some(({ hasNoWorker }) => hasNoWorker)) return []
    const remedy = {
      text: 'Call schedules.runWorker(), for example in the processes that consume the scheduled messages.',
    }
    return [{ code: 'no-consumer', severity: 'warning', sentence: 'No worker sends these schedules.', remedy }]
  } catch (error) {
    return [unreadable('The schedules', error)]
  }
}

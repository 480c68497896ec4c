import type { SharedSettings } from '../../../contract/driver/driver.ts'
import { Card, Facts } from '../../parts/layout.tsx'
import { count, counted, exactDuration, size } from '../../text/format.ts'

/**
 * The queue view's card with the settings that all processes share. Rarely used settings appear only if they are set.
 */
export function Settings({ settings, trimmed }: { settings: SharedSettings; trimmed: number | undefined }) {
  const { codec, maxDeliveries, ageing, limits, retention, perKey, rate, ephemeral, history } = settings
  const { maxLength, maxBytes, maxClaimed, maxPayloadBytes, whenFull } = limits
  const room = [maxLength !== null && counted(maxLength, 'message'), maxBytes !== null && size(maxBytes)].filter(
    Boolean,
  )
  const noLimit = <span class="zero">No limit</span>
  return (
    <Card title="Settings">
      <Facts
        facts={[
          [
            'Max attempts',
            `${count(maxDeliveries)}, unless a worker ${settings.hasDefaultMaxDeliveries ? 'sets its own' : 'allows fewer'}`,
          ],
          ['Max backlog', room.join(', ') || noLimit],
          [
            'When full',
            room.length > 0 || perKey?.maxLength
              ? { reject: 'Rejects', dropOldest: 'Drops the oldest' }[whenFull]
              : undefined,
          ],
          ['Max claimed', maxClaimed == null ? noLimit : count(maxClaimed)],
          ['Max rate', rate ? describeRate(rate) : noLimit],
          ['Per key', perKey ? describeKeys(perKey) : undefined],
          ['Max of one key', perKey?.maxLength ? counted(perKey.maxLength, 'message') : undefined],
          ['Ageing', ageing ? `One step of priority in ${exactDuration(ageing.stepMs)}` : undefined],
          ['Payloads', `${codec}, up to ${size(maxPayloadBytes)}`],
          ['Outcomes kept', `${count(retention.maxOutcomes)}, for ${exactDuration(retention.outcomesMs)}`],
          ['Dead kept', describeDead(retention)],
          ['Dead deleted', trimmed ? `${count(trimmed)} so far` : undefined],
          ['History', history ? describeHistory(history) : undefined],
          ['Ephemeral', ephemeral ? `Deleted after ${exactDuration(ephemeral.idleMs)} without use` : undefined],
        ]}
      />
    </Card>
  )
}

function describeKeys({ concurrency, whenFailed }: NonNullable<SharedSettings['perKey']>): string {
  if (concurrency === null) return 'Round-robin'
  return `${count(concurrency)} at once; others ${whenFailed === 'wait' && concurrency === 1 ? 'wait for' : 'pass'} a retry`
}

function describeDead({ maxDead, deadMs }: SharedSettings['retention']): string | undefined {
  const most = maxDead == null ? 'All' : count(maxDead)
  if (deadMs) return `${most}, for ${exactDuration(deadMs)}`
  return maxDead == null ? undefined : most
}

function describeHistory({ maxMessages, maxBytes, keepMs }: NonNullable<SharedSettings['history']>): string {
  return `${count(maxMessages)}${maxBytes ? ` or ${size(maxBytes)}` : ''}, for ${exactDuration(keepMs)}`
}

function describeRate({ limit, perMs, perKey }: NonNullable<SharedSettings['rate']>): string {
  return `${count(limit)} in ${exactDuration(perMs)}${perKey ? ' for each key' : ''}`
}

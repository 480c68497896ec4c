/**
 * Compares the options of this process with the settings that are stored with the queue.
 */

import { type AsyncCodec, bytes, json } from '../../contract/codec.js'
import { SettingsConflictError } from '../../contract/errors.js'
import type { SourceEvent } from '../../contract/events.js'
import { withInherited } from '../../contract/options.js'
import type { QueueOptions, SettingChanges } from '../../contract/queue.js'
import {
  DEFAULT_SETTINGS,
  EPHEMERAL_SETTINGS,
  type HistoryLimits,
  MAX_PRIORITY,
  type SharedSettings,
} from '../../contract/settings.js'

const DEFAULT_HISTORY: HistoryLimits = { keepMs: 7 * 86_400_000, maxMessages: 100_000 }

const PER_KEY = { concurrency: null, whenFailed: 'wait' } as const

/** Makes settings of options. `limits: { maxLength: 5 }` sets one field of a group, and the other fields come from `others`. */
export function settingsOf<T>(
  {
    codec,
    maxDeliveries,
    ageing,
    limits,
    retention,
    perKey,
    rate,
    ephemeral,
    history,
  }: SettingChanges<T> & Pick<QueueOptions<T>, 'ephemeral'>,
  others: SharedSettings = DEFAULT_SETTINGS,
): Partial<SharedSettings> {
  return {
    ...(codec && { codec: codec.name }),
    ...(maxDeliveries !== undefined && { maxDeliveries }),
    ...(ageing !== undefined && {
      ageing: ageing && {
        ...others.ageing,
        stepMs: ageing.stepMs,
        cap: ageing.cap ?? others.ageing?.cap ?? MAX_PRIORITY,
      },
    }),
    ...(limits && { limits: { ...others.limits, ...given(limits, others.limits) } }),
    ...(retention && { retention: { ...others.retention, ...given(retention, others.retention) } }),
    ...(perKey !== undefined && {
      perKey: perKey && { ...PER_KEY, ...others.perKey, ...given(perKey, PER_KEY) },
    }),
    ...(rate !== undefined && {
      rate: rate && { perKey: false, ...others.rate, ...given(rate, { limit: 0, perMs: 0, perKey: false }) },
    }),
    ...(typeof ephemeral === 'object' && { ephemeral: { ...others.ephemeral, idleMs: ephemeral.idleMs } }),
    ...(history !== undefined && {
      history: history && { ...DEFAULT_HISTORY, ...others.history, ...given(history, DEFAULT_HISTORY) },
    }),
  }
}

/** Leaves out the fields that are `undefined`, which would otherwise replace a default. */
function given<G extends object>(group: G, known: object): G {
  return Object.fromEntries(Object.entries(withInherited(group, known)).filter(([, value]) => value !== undefined)) as G
}

/** The settings for a new queue. Always names a codec. Otherwise the first messages would be stored before it has one. */
export function proposalOf<T>(options: QueueOptions<T>, inherited?: SharedSettings): Partial<SharedSettings> {
  const base = { codec: DEFAULT_SETTINGS.codec, ...(options.ephemeral && EPHEMERAL_SETTINGS), ...inherited }
  return { ...base, ...settingsOf(options, { ...DEFAULT_SETTINGS, ...base }) }
}

/** Throws if the options of this process and the store disagree on whether a queue is ephemeral. */
export function checkEphemeral<T>(queue: string, { ephemeral }: QueueOptions<T>, stored: SharedSettings): void {
  const [here, there] = [Boolean(ephemeral), Boolean(stored.ephemeral)]
  if (ephemeral !== undefined && here !== there) throw new SettingsConflictError(queue, 'ephemeral', here, there)
}

/** Lists the options of this process that differ from the stored settings. */
export function differences<T>(options: QueueOptions<T>, stored: SharedSettings): SourceEvent[] {
  const found: SourceEvent[] = []
  const compare = (field: string, to: unknown, from: unknown) => {
    if (to !== undefined && to !== from) found.push({ type: 'setting-changed', field, from, to })
  }
  compare('maxDeliveries', options.maxDeliveries, stored.maxDeliveries)
  // `history: {}` names no field, but turns on a history that is off.
  const wanted = { ...withInherited(options, stored), history: settingsOf(options, stored).history }
  for (const group of ['ageing', 'limits', 'retention', 'perKey', 'rate', 'ephemeral', 'history'] as const) {
    const kept = stored[group] as Readonly<Record<string, unknown>> | null
    for (const [field, value] of Object.entries(withInherited(wanted[group] ?? {}, kept ?? {})))
      compare(`${group}.${field}`, value, kept?.[field] ?? null)
  }
  return found
}

/** Returns the codec of the stored messages. Throws if the options of this process give another one. */
export function storedCodec<T>(
  queue: string,
  given: AsyncCodec<T> | undefined,
  { codec }: SharedSettings,
): AsyncCodec<T> {
  if (given?.name === codec) return given
  if (given === undefined && codec === 'json') return json<T>()
  if (given === undefined && codec === 'bytes') return bytes() as unknown as AsyncCodec<T>
  throw new SettingsConflictError(queue, 'codec', given?.name ?? 'json', codec)
}

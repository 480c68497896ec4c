/**
 * Stores the name of a workflow's codec in the settings of its queue. If a name is stored, a process that has no codec
 * cannot start a run. A codec may encrypt, so without the check that process could store a run's input as plain text.
 *
 * The name is stored in the setting `valueCodec`. The queue's usual `codec` setting cannot be used, because the queue's
 * messages are always JSON, and only the user's values inside them use the codec.
 */
import { ownCodec } from '../contract/codecs/codec.ts'
import type { SharedSettings } from '../contract/driver/driver.ts'
import { SettingsConflictError } from '../contract/errors/errors.ts'
import type { Host } from './stored/host.ts'

export interface CodecMark {
  readonly valueCodec?: string
}

export function markOf(codec: Host['codec']): CodecMark {
  const own = ownCodec(codec)
  return own ? { valueCodec: own.name } : {}
}

/**
 * Throws if the workflow was stored with a codec, but this process has none. The queue's settings must already be
 * loaded.
 */
export function refuseMissingCodec({ records, codec }: Pick<Host, 'records' | 'codec'>): void {
  const { valueCodec } = (records.queue.settings as SharedSettings).limits as CodecMark
  if (valueCodec && !codec) throw new SettingsConflictError(records.name, 'codec', 'json', valueCodec)
}

/**
 * Stores the name of a workflow's codec in the settings of its queue, and checks that name whenever a run is started.
 * The check keeps a process that lacks the codec, which may encrypt, from storing an input as readable text.
 *
 * The name has its own field, `valueCodec`. The queue's `codec` setting cannot hold it, because the records themselves
 * are JSON.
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

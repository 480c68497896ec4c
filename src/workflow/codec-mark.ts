/**
 * The name of a workflow's codec, in the settings of its records. It keeps a process that lacks the codec from storing an input as
 * readable text. The setting `codec` cannot hold that name, because the records themselves are JSON.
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

/** Throws if this process names no codec, although the workflow has one. The records must have their settings. */
export function refuseMissingCodec({ records, codec }: Pick<Host, 'records' | 'codec'>): void {
  const { valueCodec } = (records.queue.settings as SharedSettings).limits as CodecMark
  if (valueCodec && !codec) throw new SettingsConflictError(records.name, 'codec', 'json', valueCodec)
}

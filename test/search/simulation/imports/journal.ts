/** All that the user's code and the people around it have seen. The rules read nothing else. */
import { world } from '../world.ts'
import type { Line } from './file.ts'
import type { Shift, Split } from './scenario.ts'

/** The code and the file of one worker. Both change only between two workers. */
export interface Setting {
  readonly number: number
  readonly shift: Shift
  readonly splits: readonly Split[]
  readonly lines: readonly Line[]
}

export interface Counts {
  readonly done: number
  readonly setAside: number
  readonly setAsideIds: readonly string[]
}

export type Note =
  // A worker. An item is `taken` when the split asks for the next one.
  | { type: 'opened'; job: string; cursor: string | undefined; start: number }
  | { type: 'checkpoint'; job: string; cursor: string; start: number }
  | { type: 'taken'; job: string; start: number }
  | { type: 'broke off' | 'rejected'; job: string }
  | { type: 'failed'; job: string; why: 'bad row' | 'outage' | '429' | 'last step' }
  | { type: 'saved'; job: string; lines: readonly Line[]; parts: readonly string[] }
  | { type: 'counted'; job: string; counts: Counts }
  | { type: 'warned'; message: string }
  // The people. They look at the file after each worker, and at the bad rows in the end.
  | { type: 'started'; jobs: readonly string[]; edit: string | undefined }
  | { type: 'stopped' | 'killed' | 'acked' | 'circling' }
  | { type: 'looked'; state: string; parts: Counts | undefined }
  | { type: 'died'; reason: string }
  | { type: 'set aside'; id: string; lines: readonly Line[]; converted: string | undefined }
  | { type: 'listed'; wanted: readonly string[]; ids: readonly string[] }
  | { type: 'broken'; rule: string; detail: string }

export type Entry<Type extends Note['type'] = Note['type']> = Note & {
  readonly type: Type
  /** Its place in the journal. */
  readonly index: number
  readonly at: number
  readonly setting: Setting
}

export class Journal {
  readonly #entries: Entry[] = []
  readonly #lists = new Map<string, Entry[]>()

  note(setting: Setting, note: Note): void {
    const entry = { index: this.#entries.length, at: world.elapsedMs, setting, ...note }
    this.#entries.push(entry)
    for (const key of [note.type, ...('job' in note ? [`${note.type} ${note.job}`] : [])])
      if (!this.#lists.get(key)?.push(entry)) this.#lists.set(key, [entry])
  }

  /** The entries of one type, of all jobs or of one. */
  all<Type extends Note['type']>(type: Type, job?: string): readonly Entry<Type>[] {
    return (this.#lists.get(job ? `${type} ${job}` : type) ?? []) as Entry<Type>[]
  }

  lines(): string[] {
    return this.#entries.map(({ index: _, at, setting, type, ...rest }) => {
      const fields = Object.entries(rest).map(([name, value]) => `${name}=${textOf(name, value)}`)
      return [String(at).padStart(6), `worker${setting.number}`, type.padEnd(10), ...fields].join(' ')
    })
  }
}

function textOf(name: string, value: unknown): string {
  return name === 'lines' ? (value as Line[]).map(({ id, price }) => `${id}:${price}`).join() : JSON.stringify(value)
}

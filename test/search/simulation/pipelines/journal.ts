/** All that the functions of a pipeline and the store have seen. The rules read nothing else. */
import { type Backend, drawReport } from 'millrace'
import type { ClaimReply, ClaimRequest, NewMessage, SettleCommand, SettleResult } from 'millrace/driver'
import { witnessed } from '../../workload/history.ts'
import type { AppNote } from '../../workload/pipelines/app.ts'
import { world } from '../world.ts'

export type Note =
  | AppNote
  // A worker. It has `ended` when its program returns, and is `gone` when each stop must be over.
  | { type: 'claiming'; queue: string; token: string }
  | { type: 'releasing'; id: string; fence: number }
  | { type: 'warned'; code: string; message: string }
  | { type: 'ended' | 'gone' }
  // The store.
  | { type: 'enqueued'; id: string }
  | { type: 'set aside'; payload: string; headers: Readonly<Record<string, string>> }
  | { type: 'granted'; id: string; fence: number; attempt: number }
  | {
      type: 'settled'
      id: string
      fence: number
      as: 'ack' | 'release' | 'requeue' | 'failure' | 'dead-letter'
      isLast: boolean
    }
  // The world. It reads the queues that the pipeline writes to.
  | { type: 'received'; queue: string; payload: string }
  | { type: 'fault'; kind: string; target: string; ms: number }
  | { type: 'circling' }
  | { type: 'broken'; rule: string; detail: string }

export type Entry<Type extends Note['type'] = Note['type']> = Note & {
  type: Type
  /** Its place in the journal. */
  index: number
  at: number
  process: string
}

export class Journal {
  readonly onNote: (entry: Entry) => void
  readonly entries: Entry[] = []
  readonly #byType = new Map<Note['type'], Entry[]>()
  /** The fence of each claim, by its token. */
  readonly #fences = new Map<string, number>()
  /** A process has stored a copy of these dead letters. On a broker, it then acks them. */
  readonly #moved = new Set<string>()
  /** The ids in the queue of `setAside`, which stores each id once. */
  readonly #setAside = new Set<string>()

  constructor(onNote: (entry: Entry) => void) {
    this.onNote = onNote
  }

  note(process: string, note: Note): void {
    const entry = Object.assign({ index: this.entries.length, at: world.elapsedMs, process }, note)
    this.entries.push(entry)
    if (!this.#byType.get(entry.type)?.push(entry)) this.#byType.set(entry.type, [entry])
    this.onNote(entry)
  }

  all<Type extends Note['type']>(type: Type): readonly Entry<Type>[] {
    return (this.#byType.get(type) ?? []) as Entry<Type>[]
  }

  /** Notes each claim and each release as it leaves a process. */
  watchLink(process: string, link: Backend): Backend {
    return witnessed(link, (note) => {
      if (note.type !== 'sent') return
      if (note.verb === 'settle') this.#noteReleases(process, note.args.flat() as SettleCommand[])
      if (note.verb !== 'claim') return
      this.note(process, {
        type: 'claiming',
        queue: note.queue,
        token: JSON.stringify((note.args[0] as ClaimRequest).token),
      })
    })
  }

  /** Notes the claims and settlements of a process that take effect in the store. A repeated call takes no effect. */
  watchStore(process: string, store: Backend): Backend {
    const sent = new Map<number, { queue: string; verb: string; args: unknown[] }>()
    return witnessed(store, (note) => {
      if (note.type === 'sent') sent.set(note.call, note)
      if (note.type !== 'answered') return
      const { queue, verb, args = [] } = sent.get(note.call) ?? {}
      if (verb === 'enqueue') this.#noteEnqueues(process, queue, args[0] as NewMessage[])
      if (verb === 'claim') this.#noteGrants(process, note.reply as ClaimReply)
      if (verb === 'settle')
        this.#noteSettlements(process, args.flat() as SettleCommand[], note.reply as SettleResult[])
    })
  }

  lines(): string[] {
    return this.entries.map(({ index: _, at, process, type, ...rest }) => {
      const items = 'items' in rest && rest.items.map(({ payload, fence }) => `${payload}#${fence}`).join(' ')
      const text = Object.entries({ ...rest, ...(items && { items }) }).map(
        ([name, value]) =>
          `${name}=${name === 'report' ? `\n${drawReport(value)}` : name === 'headers' ? JSON.stringify(value) : value}`,
      )
      return [String(at).padStart(6), process.padEnd(8), type.padEnd(8), ...text].join(' ')
    })
  }

  #noteReleases(process: string, commands: SettleCommand[]): void {
    for (const { kind, id, token } of commands) {
      const fence = this.#fences.get(`${id} ${token}`)
      if (kind === 'release' && fence) this.note(process, { type: 'releasing', id, fence })
    }
  }

  #noteEnqueues(process: string, queue: string | undefined, messages: NewMessage[]): void {
    for (const { id, bytes, headers = {} } of messages) {
      const payload = JSON.parse(Buffer.from(bytes).toString())
      if (process === 'outside') this.note(process, { type: 'enqueued', id })
      else if (queue === 'refused') this.#moved.add(`${process} ${payload}`)
      else if (queue === 'aside' && !this.#setAside.has(id)) {
        this.#setAside.add(id)
        this.note(process, { type: 'set aside', payload, headers })
      }
    }
  }

  #noteGrants(process: string, { claims }: ClaimReply): void {
    for (const { id, token, fence, attempt } of claims) {
      if (!this.#fences.has(`${id} ${token}`)) this.note(process, { type: 'granted', id, fence, attempt })
      this.#fences.set(`${id} ${token}`, fence)
    }
  }

  #noteSettlements(process: string, commands: SettleCommand[], results: SettleResult[]): void {
    for (const [index, { state, error }] of results.entries()) {
      const command = commands[index] as SettleCommand
      const key = `${command.id} ${command.token}`
      const fence = this.#fences.get(key)
      if (state === 'stale' || error || !fence) continue
      this.#fences.set(key, 0)
      const isMove = command.kind === 'ack' && this.#moved.has(`${process} ${command.id}`)
      const as = command.kind === 'requeue' && command.countAttempt ? 'failure' : command.kind
      this.note(process, {
        type: 'settled',
        id: command.id,
        fence,
        as: isMove ? 'dead-letter' : as,
        isLast: state !== 'ready' && state !== 'delayed',
      })
    }
  }
}

/** All that the application and its operator have seen. The rules read nothing else, so they need no knowledge of the store. */
import type { RunStatus } from 'millrace/workflow'
import { world } from '../world.ts'
import type { Work } from './program.ts'

/** One call of the service. */
export interface Job {
  readonly run: string
  readonly place: string
  readonly work: Work & { readonly undo?: 'early' | 'late' }
  /** The place of the effect that this job reverses. */
  readonly reverses?: string
  /** The lives of the run and of its ancestors, the run's own first. A run that starts over begins a new life. */
  readonly lives: readonly string[]
  /** The side of each change that the function has taken on its way here. */
  readonly sides: Readonly<Record<string, boolean>>
  /** A result of another call that the function has got on its way here. */
  readonly mixUp: string | undefined
}

/** A place is the path to one call: `A/4/7.2` is statement 7, in round 2 of its loop, in the child run of statement 4 of run A. */
export type Note =
  // The function.
  | { type: 'called'; run: string; place: string; version: number }
  | { type: 'used'; run: string; place: string; value: string }
  // The service.
  | ({ type: 'attempted'; id: string; attempt: number } & Job)
  | ({ type: 'succeeded'; id: string } & Job)
  // The workers.
  | { type: 'warned'; code: string; message: string }
  | { type: 'blocked'; run: string; version: number; error: string }
  // The operator.
  | { type: 'started'; run: string; key: string | undefined; delayMs: number }
  | { type: 'sent'; run: string; name: string; value: string; answer: string }
  | { type: 'retried'; run: string; answer: string }
  | { type: 'ended'; run: string; status: RunStatus }
  // The calls around second starts, and their runs.
  | { type: 'steered'; call: number; verb: string; answer: string }
  | { type: 'noted'; call: number; value: number }
  | { type: 'reminded'; call: number }
  // The world.
  | { type: 'fault'; kind: string; target: string; ms: number }
  | { type: 'broken'; rule: string; detail: string }

export type Entry<Type extends Note['type'] = Note['type']> = Extract<Note, { type: Type }> & {
  at: number
  process: string
}

const LEFT_OUT = new Set(['work', 'lives', 'sides'])

export class Journal {
  readonly onNote: (note: Note) => void
  readonly entries: Entry[] = []

  constructor(onNote: (note: Note) => void) {
    this.onNote = onNote
  }

  note(note: Note): void {
    this.entries.push(Object.assign({ at: world.now, process: world.current.name }, note))
    this.onNote(note)
  }

  break(rule: string, detail: string): void {
    this.note({ type: 'broken', rule, detail })
  }

  all<Type extends Note['type']>(type: Type): Entry<Type>[] {
    return this.entries.filter((entry): entry is Entry<Type> => entry.type === type)
  }

  /** One line of JSON for each entry, without the fields that only the rules need. */
  lines(): string[] {
    return this.entries.map((entry) => {
      if (entry.type !== 'ended') return JSON.stringify(entry, (key, value) => (LEFT_OUT.has(key) ? undefined : value))
      const { end, steps, undoFailed, unusedValues } = entry.status
      const states = steps.map((step) => `${step.name}: ${step.end?.state}`)
      return JSON.stringify({ ...entry, status: { end, steps: states, undoFailed, unusedValues } })
    })
  }
}

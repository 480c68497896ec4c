/** The planted faults that only drawn imports find. */
const family = 'imports'

export const IMPORT_FAULTS = {
  'split-takes-any-progress': {
    family,
    file: 'src/engine/splits/owner.ts',
    changes: { 'entries.find((entry) => isOwn(entry, owner, entries.length))': 'entries[0]' },
    rule: 'each row of an acked file was saved or set aside',
    from: 311,
  },
  'checkpoint-is-trusted': {
    family,
    file: 'src/engine/splits/finished-parts.ts',
    changes: {
      "if (seek === 'missed') this.forgetAll({ earnsAttempts: !isIgnored })": "if (seek === 'missed') return undefined",
    },
    rule: 'each row of an acked file was saved or set aside',
    from: 149,
  },
  'failure-drops-waiting-parts': {
    family,
    file: 'src/engine/splits/parts.ts',
    changes: { 'return index < 0 ? Number.POSITIVE_INFINITY : index': 'return 0' },
    rule: 'a file whose reader makes progress does not die',
    from: 49,
  },
} as const

/** The planted faults that only the plays of `runWorker` find. */
const inProgram = { family: 'workers', file: 'test/search/simulation/workers/program.ts' } as const

export const WORKER_FAULTS = {
  'plain-run': {
    ...inProgram,
    changes: {
      "ofFlow: 'runWorker', ofQueue: 'runWorker'": "ofFlow: 'run', ofQueue: 'work'",
      'handleSignals: false': '',
    },
    rule: 'no good message dies',
  },
  'no-isolate-keys': {
    ...inProgram,
    changes: { 'const names = {': 'options = { ...options, isolateKeys: false }\nconst names = {' },
    rule: 'a troubled key delays no other',
  },
} as const

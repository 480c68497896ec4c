/** The tests of releases that fail on today's code, and stay so. Any other failure is a break, and must be mended. */

interface Difference {
  /** For each release, a part of the title of each test. */
  readonly tests: Readonly<Record<string, readonly string[]>>
  readonly reason: string
  /** Words of the line in `docs/manual/upgrading.md` that tells users. */
  readonly line: string
}

const MERGE_OF_SOURCES = 'merge checks its sources and their options'

export const DIFFERENCES: readonly Difference[] = [
  {
    tests: { '55cebfad': ['a wait that times out throws, and takes no later value'] },
    reason: 'Programs of 0.5.0 rely on the later rule, so the earlier one is an option.',
    line: 'waits for one name again after a timeout',
  },
  {
    tests: {
      '55cebfad': ['a workflow refuses a setting,', 'a run refuses a key for a child run', MERGE_OF_SOURCES],
      '137cf761': [MERGE_OF_SOURCES],
    },
    reason: 'The test expects an error for an input that has got a meaning.',
    line: 'accept an input that an earlier one refused',
  },
  {
    tests: { '55cebfad': ['that stops while it tries a suspect run'] },
    reason:
      'The test waits for the call that marked a run after one crash. A run is now a suspect only after more crashes.',
    line: 'has a closure that kills its worker',
  },
  {
    tests: { '55cebfad': ['only millrace/workflow and the dashboard load the code of workflows'] },
    reason: 'The test kit loads that code too, for crashSweep.',
    line: 'load more of its own code',
  },
]

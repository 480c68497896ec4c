/** The planted faults that only the plays with outages find. */
const family = 'outages'

export const OUTAGE_FAULTS = {
  'no-outlast-outages': {
    family,
    file: 'test/search/simulation/outages/pipeline.ts',
    changes: { 'outlast && policyOf(outlast)': 'undefined' },
    rule: 'no good message dies or is set aside',
  },
  'each-error-is-an-outage': {
    family,
    file: 'src/engine/recovery/outages/outages.ts',
    changes: { 'symptomOf(error, payload) ??': "symptomOf(error, payload) ?? 'unclear' ??" },
    rule: 'ordinary poison dies as fast as without the option',
  },
  'rare-probes': {
    family,
    file: 'src/engine/recovery/outages/waits.ts',
    changes: {
      'Math.min(MAX_PROBE_WAIT_MS, Math.max(FIRST_WAIT_MS, 2 * Math.sqrt(FIRST_WAIT_MS * failingMs)))':
        'FIRST_WAIT_MS + failingMs',
    },
    rule: 'work flows again within a minute of ten minutes of refused connections',
  },
} as const

/** What the manual promises for a broken host, a bad deploy and failing tenants. */
import { workerName } from '../fleet/fleet.ts'
import { SECOND } from '../units.ts'
import type { Journal, Look } from './direct.ts'
import type { HostScenario } from './scenario.ts'

/** So many failures of new jobs on one worker are no chance. */
const MANY = 20
/** Within this time, each worker has published a report that covers no earlier call. */
const TWO_REPORTS_MS = 11 * SECOND

/** `calm` is the same play without the broken host, or without the failing tenants. */
type Rule = (journal: Journal, scenario: HostScenario, calm: Journal | undefined) => Iterable<string>

export const HOST_RULES: Record<string, Rule> = {
  *'each good job gets done'({ jobs, doneAt, dead }) {
    if (doneAt.size < jobs) yield `${doneAt.size} of ${jobs} are done, and ${dead} are dead`
  },

  *'no healthy tenant waits for a failing one'({ doneAt }, { trouble, callMs }, calm) {
    if (trouble !== 'thirty failing tenants') return
    // The failing jobs change the order of the turns, so a job may get its lane one call later.
    for (const [job, calmAt] of calm?.doneAt ?? []) {
      const lateMs = (doneAt.get(job) ?? 0) - calmAt
      if (lateMs > 2 * SECOND + 1.5 * callMs) yield `job ${job} is done ${Math.round(lateMs)} ms later`
    }
  },

  *'with a breaker, the healthy workers keep 0.9 of their rate'({ doneAt }, { trouble }, calm) {
    // Among a few jobs, a single retry would count as a loss of rate.
    if (trouble !== 'broken host' || !calm || calm.jobs < 100) return
    const endMs = Math.max(...calm.doneAt.values())
    const done = [...doneAt.values()].filter((atMs) => atMs <= endMs).length
    if (done < 0.9 * calm.jobs)
      yield `${(done / calm.jobs).toFixed(2)} of the jobs are done when the healthy workers alone have done all`
  },

  *'no finding pauses all workers for one broken host'(journal, scenario) {
    for (const look of looksWithEvidence(journal, scenario))
      if (look.findings.some(({ remedy }) => remedy.pauseFirst)) yield textOf(look)
  },

  *'a finding names the broken host'(journal, scenario) {
    // `diagnose()` reads no report of an empty queue.
    const looks = looksWithEvidence(journal, scenario).filter(({ findings }) => findings.length > 0)
    if (looks.length > 0 && !looks.some((look) => blamedIn(look))) yield textOf(looks[0])
  },

  *'no finding blames another worker'({ looks }, { trouble }) {
    const broken = trouble === 'broken host' ? `worker "${workerName(0)}"` : undefined
    for (const look of looks) if (![undefined, broken].includes(blamedIn(look))) yield textOf(look)
  },
}

/** The looks at which the reports show many failures of the broken host, and a success of another. */
function looksWithEvidence({ looks, firstFailuresAt, doneAt }: Journal, { trouble, way }: HostScenario): Look[] {
  // The other ways publish no reports.
  if (way !== 'runWorker' && way !== 'breaker') return []
  const [firstDoneAt = Infinity] = doneAt.values()
  const fromMs = Math.max(firstFailuresAt[MANY - 1] ?? Infinity, firstDoneAt) + TWO_REPORTS_MS
  return trouble === 'broken host' ? looks.filter(({ atMs }) => atMs >= fromMs) : []
}

function blamedIn({ findings }: Look): string | undefined {
  return findings.map(({ sentence }) => /^All calls of (workers? .*) have failed for/.exec(sentence)?.[1]).find(Boolean)
}

export function textOf({ atMs, findings }: Look): string {
  const texts = findings.map(({ severity, sentence, remedy }) => `${severity}: ${sentence} ${remedy.text}`)
  return `at ${Math.round(atMs / SECOND)} s: ${texts.join(' | ') || 'no finding'}`
}

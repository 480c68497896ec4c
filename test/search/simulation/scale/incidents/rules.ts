/** What `diagnose()`, the dashboard, the alerts and the scaling rules must say about an incident. */
import type { Finding } from 'millrace'
import type { Scrape } from '../../../../../src/http/dashboard/monitor/monitor.ts'
import { MINUTE } from '../../units.ts'
import { capacityOf } from '../load.ts'
import { FROM_MS, type Incident, UNTIL_MS } from './draw-incident.ts'

/** A finding may come and go so much later than its cause. */
const LAG_MS = 2 * MINUTE

export interface Look {
  readonly atMs: number
  /** Those of `diagnose()`. The scrape has those of the dashboard. */
  readonly findings: readonly Finding[]
  readonly scrape: Scrape
  readonly listed: readonly string[]
}

/** The firing alerts, and the workers that the scaling rules want. */
export interface Evaluated {
  readonly alerts: readonly string[]
  readonly workers: number
}

export interface Seen extends Record<'during' | 'after', Evaluated> {
  readonly looks: readonly Look[]
}

const EXPECTED: Partial<Record<Incident['kind'], { words: RegExp; alert: string }>> = {
  outage: { words: /waited out an outage/, alert: 'MillraceFailing' },
  'bad deploy': { words: /^Nearly all calls fail.*answered.*400.*Pause the queue/, alert: 'MillraceQueueAlarm' },
  'broken worker': { words: /^All calls of worker "worker-1/, alert: 'MillraceFailing' },
  overload: { words: /falls behind.*Start more workers/, alert: 'MillraceFallingBehind' },
}
/** Dead letters stay a trouble until somebody requeues them. */
const DEAD_LETTERS = /^[\d,]+ messages? (are dead|died)/

export const RULES: Record<string, (seen: Seen, incident: Incident) => Iterable<string>> = {
  *'the first finding names the incident'({ looks }, { kind }) {
    const words = EXPECTED[kind]?.words ?? /^(Key "down|[\d,]+ keys fail)/
    const views = viewsOf(looks).filter(({ atMs }) => atMs >= FROM_MS + LAG_MS && atMs < UNTIL_MS)
    const misses = views.filter(({ findings }) => !words.test(textOf(findings[0])))
    // `diagnose()` watches for two seconds, in which few messages may arrive by chance.
    if (kind === 'overload' && misses.length <= views.length / 4) return
    for (const { name, findings } of misses) yield `${name}: ${textOf(findings[0])}`
  },

  *'no warning lacks a cause, or outlives it'({ looks }, { kind }) {
    for (const { name, atMs, findings } of viewsOf(looks.filter(({ atMs }) => atMs >= LAG_MS))) {
      const isCurrent = kind === 'overload' || (atMs >= FROM_MS && atMs < UNTIL_MS + LAG_MS)
      const causes = [
        isCurrent && EXPECTED[kind]?.words,
        kind === 'bad deploy' && DEAD_LETTERS,
        kind === 'bad deploy' && isCurrent && /tried again/,
      ]
      const warnings = findings.filter(({ severity, partOf }) => severity !== 'note' && !partOf).map(textOf)
      yield* warnings
        .filter((text) => !causes.filter(Boolean).some((words) => words.test(text)))
        .map((text) => `${name}: ${text}`)
    }
  },

  *'no remedy names a setting in use, or drops a message'({ looks }) {
    for (const { name, findings } of viewsOf(looks))
      for (const { remedy } of findings)
        if (/runWorker|timeoutMs|perKey: |cancel|purge/i.test(remedy.text)) yield `${name}: ${remedy.text}`
  },

  *'the list has the keys that are down, and no other'({ looks }) {
    for (const { atMs, listed } of looks.filter(({ atMs }) => atMs >= UNTIL_MS + LAG_MS))
      if (listed.length === 0 || listed.some((key) => !key.startsWith('down0'))) yield `at ${atMs}: ${listed}`
  },

  *'an alert fires for the incident, and none for dead tenants'({ during, after }, { kind }) {
    const alert = EXPECTED[kind]?.alert
    const { alerts } = kind === 'overload' ? after : during
    if (alert ? !alerts.includes(alert) : alerts.length > 0) yield `during the incident: ${alerts}`
    const lasting = { overload: [alert, 'MillraceQueueAlarm'], 'bad deploy': ['MillraceFailing'] }[kind] ?? []
    yield* after.alerts.filter((each) => !lasting.includes(each)).map((each) => `at the end: ${each}`)
  },

  *'the scaling rules follow the healthy load'({ during: { workers } }, incident) {
    const needed = (incident.workers * incident.perSecond) / capacityOf(incident)
    const most = incident.kind === 'overload' ? 4 * needed : incident.workers
    if (!(workers >= 0.8 * needed && workers <= most)) yield `${workers} workers for a load of ${needed}`
  },
}

function viewsOf(looks: readonly Look[]) {
  return looks.flatMap(({ atMs, findings, scrape }) => [
    { name: `diagnose() at ${atMs}`, atMs, findings },
    { name: `the dashboard at ${atMs}`, atMs, findings: scrape.queues[0]?.reading?.findings ?? [] },
  ])
}

function textOf(finding: Finding | undefined): string {
  return finding ? `${finding.sentence} ${finding.remedy.text}` : 'no finding'
}

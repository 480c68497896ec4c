/**
 * Merges findings (diagnosed problems) that have the same root cause into one banner, for display in the CLI and the
 * dashboard. The API and the metrics keep the findings separate, because a user's alert rule may look for the code of
 * any one finding. The dashboard's browser bundle includes this file, so it imports only types.
 */
import type { Finding } from '../contract/monitoring/finding.ts'

type Shown = Pick<Finding, 'severity' | 'sentence' | 'partOf'> & { readonly code: string }

/**
 * A diagnosed problem (finding) as it is displayed. `notes` holds the sentences of the other findings that have the
 * same cause.
 */
export type Banner<F> = F & { readonly notes: readonly string[] }

/**
 * Merges findings that have the same cause, which their `partOf` field names, into one banner each. `findings` must be
 * sorted by severity. Each banner takes the position and the severity of its most severe finding.
 */
export function bannersOf<F extends Shown>(findings: readonly F[]): Banner<F>[] {
  const banners = new Map<F, Banner<F>>()
  for (const finding of findings) {
    const main = findings.find(({ code }) => code === finding.partOf) ?? finding
    const banner = banners.get(main) ?? { ...main, severity: finding.severity, notes: [] }
    banners.set(main, finding === main ? banner : { ...banner, notes: [...banner.notes, finding.sentence] })
  }
  return [...banners.values()]
}

/** The promises of `resumable`, `setAside` and `toQueue`. That no row is lost is the first rule of `flow-rules.ts`. */
import { Fate, idOf, isOfRow, missing } from '../../workload/pipelines/model.ts'
import type { Claim, Facts, Life, Rule } from './facts.ts'
import type { Entry } from './journal.ts'

/** A kill or a broken link may lose the parts that have finished this long before. */
const UNSAVED_MS = 1_100
/** A worker knows within this time that a target has stored a row. */
const REPLY_MS = 50

export const SPLIT_RULES: Readonly<Record<string, Rule>> = {
  *'a resumable step repeats no finished part, except those of the last second before a fault'(facts) {
    for (const { claim, calls, later } of keptPartsOf(facts)) {
      const repeating = later.find(({ finished }) => calls.some((call) => finished.includes(call)))
      if (repeating) yield `${claim.name} has finished ${calls.at(-1)}, but ${repeating.name} has repeated it`
    }
  },

  *'only a bad row is set aside, also in an outage'(facts) {
    for (const row of facts.journal.all('set aside')) {
      const { bad, splits } = new Fate(facts.scenario.pipeline, idOf(row.payload))
      const guesses = splits.some(({ step, rows }) => rows.includes(row.payload) && !step.setAside?.hasWhen)
      if (!bad.some((payload) => isOfRow(payload, row.payload)) && !(guesses && looksBad(row, facts)))
        yield `${row.payload} was set aside at ${row.at}`
    }
  },

  *'a row is set aside once, with its message, its position and its reason'({ journal, scenario }) {
    const all = journal.all('set aside')
    for (const { payload, headers } of all) {
      const { 'millrace-id': id, 'millrace-part': position, 'millrace-reason': reason } = headers
      const { splits } = new Fate(scenario.pipeline, idOf(payload))
      // A row that has moved in its split counts as another row. Downstream of a `broadcast`, a row can exist twice.
      const mayMove = splits.some(({ step }) => step.changes)
      const copies = all.filter((each) => each.payload === payload && each.headers['millrace-part'] === position).length
      if (copies > splits.filter(({ rows }) => rows.includes(payload)).length)
        yield `${payload} was stored ${copies} times`
      if (id !== idOf(payload) || !reason || !(mayMove || position === payload.match(/(?<=\.)\d+/g)?.join('.')))
        yield `${payload} has the headers ${JSON.stringify(headers)}`
    }
  },

  *'with setAside.when, bad rows do not kill a message that has good ones'({ claims, journal, isCalm, scenario }) {
    if (!isCalm || scenario.isBroker || journal.all('fault').some(({ kind }) => kind === 'outage')) return
    for (const { name, fate, settled } of claims)
      if (settled?.isLast && settled.as !== 'ack' && survives(fate)) yield `${name} died at ${settled.at}`
  },

  *'each target gets all rows of an acked message, however full it is'(facts) {
    for (const { name: queue } of facts.scenario.pipeline.targets ?? []) {
      const received = facts.journal
        .all('received')
        .flatMap((row) => (row.queue === queue ? `body ${row.payload}` : []))
      for (const { name, fate, settled } of facts.journal.all('circling').length > 0 ? [] : facts.claims) {
        if (settled?.as !== 'ack') continue
        const lost = facts.withoutSetAside(missing(fate.calls.filter(isOfBody), received), settled)
        if (lost.length > 0) yield `${name} was acked, but ${queue} lacks ${lost.join(', ')}`
      }
    }
  },
}

function isOfBody(call: string): boolean {
  return call.startsWith('body ')
}

/** Without `when`, a good row looks bad if it has failed five times, unless one outage explains all these failures. */
function looksBad(row: Entry<'set aside'>, { journal }: Facts): boolean {
  const failures = [...journal.all('failed'), ...journal.all('hung')].filter(
    ({ index, items }) => index < row.index && items.some(({ payload }) => isOfRow(payload, row.payload)),
  )
  const explainsAll = ({ kind, at, ms }: Entry<'fault'>): boolean =>
    kind === 'outage' && failures.every((failure) => failure.isOutage && failure.at >= at && failure.at <= at + ms)
  return failures.length >= 5 && !journal.all('fault').some(explainsAll)
}

function survives({ splits, bad }: Fate): boolean {
  const asides = splits.filter(({ step, rows }) => step.setAside && rows.length > 0)
  const isGood = (row: string): boolean => !bad.some((payload) => isOfRow(payload, row))
  const isCovered = (payload: string): boolean => asides.some(({ rows }) => rows.some((row) => isOfRow(payload, row)))
  return (
    bad.length > 0 &&
    bad.every(isCovered) &&
    asides.every(({ step, rows }) => step.setAside?.hasWhen && rows.some(isGood))
  )
}

/** A part that has finished under `claim`, in time for the cursor. The `later` claims of its message must skip it. */
interface KeptPart {
  readonly claim: Claim
  readonly calls: readonly string[]
  readonly later: readonly Claim[]
}

export function keptPartsOf(facts: Facts): KeptPart[] {
  return facts.workers.flatMap((worker) =>
    worker.claims.flatMap((claim) => {
      const { fate, granted } = claim
      if (fate.resumableCalls.size === 0) return []
      const later = facts.claims.filter((other) => other.fate === fate && other.granted.index > granted.index)
      const isCut = (call: string): boolean => (claim.finishedAt.get(call) ?? 0) >= cutAt(call, claim, worker, facts)
      const isKept = (calls: string[]): boolean =>
        finishedAt(calls, claim, facts) <= savedUntil(claim, worker) &&
        !calls.some(isCut) &&
        !hasFailedCopy(calls, claim)
      return later.length === 0
        ? []
        : resumablePartsOf(fate)
            .filter(isKept)
            .map((calls) => ({ claim, calls, later }))
    }),
  )
}

/** `setAside` runs all copies of a failed row again, and no note tells them apart. So the finished calls may add up, although one copy has always failed. */
function hasFailedCopy(calls: readonly string[], { failed }: Claim): boolean {
  const copies = calls.filter((call, index) => calls.indexOf(call) < index)
  return copies.some((call) => failed.some((payload) => isOfRow(call, payload)))
}

/** The calls of each good part. */
function resumablePartsOf({ splits, calls, resumableBranches, bad }: Fate): string[][] {
  const rows = splits.flatMap(({ step, rows }) => (step.resumable && !step.changes ? rows : []))
  const parts = [...resumableBranches, ...rows.map((row) => calls.filter((call) => isOfRow(call, row)))]
  return parts.filter((part) => !part.some((call) => bad.some((payload) => isOfRow(call, payload))))
}

/** Infinite unless the part has finished under this claim. */
function finishedAt(calls: readonly string[], claim: Claim, { journal, scenario }: Facts): number {
  const rows = calls.filter(isOfBody)
  const due = scenario.pipeline.targets?.flatMap(() => rows) ?? []
  const received = journal.all('received').filter(({ payload }) => rows.includes(`body ${payload}`))
  if (missing(calls, claim.finished).length > 0 || received.length < due.length) return Number.POSITIVE_INFINITY
  const lastAt = Math.max(...calls.map((call) => claim.finishedAt.get(call) as number), ...received.map(({ at }) => at))
  return due.length > 0 ? lastAt + REPLY_MS : lastAt
}

/** When the worker may give up on a call. A failure drops the parts that are in a filter. Only a handler has a grace after the drain. */
function cutAt(call: string, { haltedAt }: Claim, { stopping }: Life, { scenario: { source } }: Facts): number {
  const drainedAt = (stopping?.at ?? Number.POSITIVE_INFINITY) + source.drainMs
  if (call.startsWith('filter')) return Math.min(drainedAt, haltedAt ?? drainedAt)
  return call.startsWith('handler') ? drainedAt + source.graceMs : drainedAt
}

/** The cursor must have all parts that have finished by this instant. A hang may end a lease, and no note says when. */
function savedUntil({ settled, releasing }: Claim, { fault }: Life): number {
  if (settled) return (releasing ?? settled).at
  return fault ? fault.at - UNSAVED_MS : -1
}

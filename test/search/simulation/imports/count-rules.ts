/** An import knows its result: the step after a `mapParts` gets exact counts, and another process can read them. */

import type { Rule } from './breach.ts'
import type { Line } from './file.ts'
import type { Counts, Entry, Journal } from './journal.ts'
import { isUndisturbed } from './mistakes.ts'
import { itemsFor } from './reader.ts'
import type { Split } from './scenario.ts'

export const COUNT_RULES: Record<string, Rule> = {
  *'the step after a mapParts gets exact counts'(journal) {
    for (const counted of journal.all('counted')) {
      const { job, counts, setting } = counted
      const split = setting.splits.find((each) => each.job === job) as Split
      const items = itemsFor(split, setting.lines)
      const rejected = rejectedOf(counts, journal)
      const saved = savedBefore(counted, job, journal)
      const isRejected = ([first]: Line[]) => rejected.some(({ lines }) => lines[0]?.id === first?.id)
      const done = items.filter((item) => !isRejected(item) && item.every(({ id }) => saved.has(id))).length
      const setAside = items.filter(isRejected).length
      const isExact = [counts.setAside, counts.setAsideIds.length, items.length - done].every((n) => n === setAside)
      if (isExact && counts.done === done) continue
      const detail = `${job} has ${done} of ${items.length} items done, but got ${JSON.stringify(counts)}`
      yield { detail, harm: { split, kind: 'miscounted' } }
    }
  },

  *'explain counts the parts of a waiting or dead file'(journal) {
    for (const looked of journal.all('looked')) {
      const { setting, parts = NONE } = looked
      const splits = setting.splits.filter((split) => split.resumable)
      if (!splits.every((split) => isUndisturbed(split, looked, journal))) continue
      const found = splits.map((split) => finishedOf(split, looked, journal))
      // A split that has finished no part yet may count as the furthest, or not.
      const furthest = found.findLastIndex(({ done, setAside }) => done + setAside > 0)
      const isExact = ({ done, setAside }: (typeof found)[number]) =>
        parts.done === done && parts.setAside === setAside && rejectedOf(parts, journal).length === setAside
      if (splits.length > 0 && !found.slice(Math.max(0, furthest)).some(isExact))
        yield { detail: `the splits have ${JSON.stringify(found)}, but explain says ${JSON.stringify(parts)}` }
    }
  },

  *'peek lists the bad rows of the counts'(journal) {
    for (const { wanted, ids } of journal.all('listed'))
      if (ids.toSorted().join() !== wanted.toSorted().join()) yield { detail: `it has listed ${ids} for ${wanted}` }
  },

  *'a part has the index of its item, in each attempt'(journal, { splits }) {
    for (const split of splits)
      for (const saved of journal.all('saved', split.job)) {
        if (!isUndisturbed(split, saved, journal)) break
        const items = itemsFor(split, saved.setting.lines)
        const expected = saved.parts.flatMap((part) => items[Number(part)] ?? [])
        if (JSON.stringify(expected) !== JSON.stringify(saved.lines))
          yield { detail: `the parts ${saved.parts} have held ${JSON.stringify(saved.lines)}` }
      }
  },
}

const NONE: Counts = { done: 0, setAside: 0, setAsideIds: [] }

function rejectedOf({ setAsideIds }: Counts, journal: Journal): Entry<'set aside'>[] {
  return journal.all('set aside').filter(({ id }) => setAsideIds.includes(id))
}

function savedBefore({ index }: Entry, job: string, journal: Journal): Set<number> {
  const saved = journal.all('saved', job).filter((each) => each.index < index)
  return new Set(saved.flatMap(({ lines }) => lines.map(({ id }) => id)))
}

function finishedOf(split: Split, entry: Entry, journal: Journal) {
  const saved = savedBefore(entry, split.job, journal)
  const rejected = journal.all('rejected', split.job).filter(({ index }) => index < entry.index)
  return {
    done: itemsFor(split, entry.setting.lines).filter((item) => item.every(({ id }) => saved.has(id))).length,
    setAside: rejected.length,
  }
}

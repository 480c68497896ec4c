/** Millrace may repeat a row or warn when it is in doubt. These rules bound the repeats, and keep it from doubting a right program. */

import type { Rule } from './breach.ts'
import { isBad } from './file.ts'
import type { Entry } from './journal.ts'
import { changesInPlace, isUndisturbed, WARNED } from './mistakes.ts'

export const REPEAT_RULES: Record<string, Rule> = {
  *'no endless repeats'(journal) {
    for (const { setting } of journal.all('circling')) {
      const { job } = journal.all('opened').at(-1) as Entry<'opened'>
      const split = setting.splits.find(({ reader }) => reader.checkpoints?.ignoresCursor)
      yield { detail: `${job} opens the file again and again`, harm: split && { split, kind: 'endless' } }
    }
  },

  *'a resumable split repeats no saved row without a cause'(journal, { splits }) {
    for (const split of splits.filter(({ resumable }) => resumable)) {
      const seen = new Set<number>()
      for (const saved of journal.all('saved', split.job)) {
        if (saved.lines.some(({ id }) => seen.has(id)) && isUndisturbed(split, saved, journal))
          yield { detail: `${split.job} saves one of the rows ${saved.lines.map(({ id }) => id)} again` }
        for (const { id } of saved.lines) seen.add(id)
      }
    }
  },

  *'a split sets a row aside once'(journal, { splits }) {
    const settings = journal.all('started').map(({ setting }) => setting)
    // In doubt, a duplicate is better than a loss.
    if (settings.some(({ number, shift }) => number > 1 && (shift.edit || shift.deploy))) return
    if (splits.some((split) => changesInPlace(split))) return
    const ids = journal.all('set aside').map(({ lines }) => lines[0]?.id)
    for (const id of new Set(ids))
      if (ids.filter((each) => each === id).length > splits.filter(({ setAside }) => setAside).length)
        yield { detail: `row ${id} is stored too often` }
  },

  *'with when, only a bad row is set aside'(journal, { splits }) {
    if (splits.some((split) => (split.setAside && !split.setAside.hasWhen) || changesInPlace(split))) return
    for (const { id, lines } of journal.all('set aside')) if (!lines.some(isBad)) yield { detail: `${id} is good` }
  },

  *'no warning names a mistake that nobody has made'(journal, scenario) {
    for (const { message, setting } of journal.all('warned'))
      for (const { warning, isMade } of Object.values(WARNED))
        if (warning.test(message) && !setting.splits.some((split) => isMade(split, scenario))) yield { detail: message }
  },
}

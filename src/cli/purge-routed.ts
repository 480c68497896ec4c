/**
 * Carries out `dead --from --purge`, which deletes routed dead letters. It needs only their holder, because they outlast their home.
 */
import { shellWord } from '../contract/text/safe-text.ts'
import { type Choice, fitsChoice } from '../diagnosis/matching.ts'
import { count } from '../diagnosis/words.ts'
import { lettersIn, type RoutedLetter } from '../queue/routed-letters.ts'
import { purgeLetter } from '../steering/routed-letters.ts'
import { WholeScan } from '../steering/scan.ts'
import { mayGoOn } from './confirm.ts'
import { type OutputOptions, print } from './output.ts'
import type { OpenedQueue } from './store.ts'

type Options = OutputOptions & Choice & { readonly yes?: true }

export async function purgeRouted(home: string, { queue }: OpenedQueue, options: Options): Promise<void> {
  const holder = new WholeScan(queue).open
  const isChosen = ({ id, key, origin }: RoutedLetter): boolean =>
    origin.part === undefined && [id, origin.id].some((id) => fitsChoice({ id, key, reason: origin.reason }, options))
  const pages = await Array.fromAsync(lettersIn(holder, home, { withoutPayloads: true }), (page) =>
    page.filter(isChosen),
  )
  const chosen = pages.flat().length
  const letters = `${count(chosen, 'dead letter')} of ${shellWord(home)} in ${shellWord(queue.name)}`
  if (chosen > 0 && !(await mayGoOn(`purge ${letters}`, options))) return
  let purged = 0
  for (const page of pages)
    purged += (await Promise.all(page.map((letter) => purgeLetter(holder, letter)))).filter(Boolean).length
  const others = purged < chosen ? ` The other ${chosen - purged} are with a handler, or had gone meanwhile.` : ''
  print({ queue: home, from: queue.name, count: chosen, purged }, options, () => `${purged} purged.${others}`)
}

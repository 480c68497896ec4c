/**
 * Implements `millrace dead --from --purge`, which deletes dead letters that `deadLetter({ to })` has moved to another
 * queue. It opens only that other queue, because the original queue may have been removed.
 */
import { shellWord } from '../contract/text/safe-text.ts'
import type { Choice } from '../diagnosis/matching.ts'
import { count } from '../diagnosis/words.ts'
import { chooseForPurge } from '../steering/routed-letters.ts'
import { WholeScan } from '../steering/scan.ts'
import { mayGoOn } from './confirm.ts'
import { type OutputOptions, print } from './output.ts'
import type { OpenedQueue } from './store.ts'

type Options = OutputOptions & Choice & { readonly yes?: true }

export async function purgeRouted(home: string, { queue }: OpenedQueue, options: Options): Promise<void> {
  const { chosen, purge } = await chooseForPurge(home, new WholeScan(queue).open, options)
  const letters = `${count(chosen, 'dead letter')} of ${shellWord(home)} in ${shellWord(queue.name)}`
  if (chosen > 0 && !(await mayGoOn(`purge ${letters}`, options))) return
  const purged = await purge()
  const others =
    purged < chosen ? ` The other ${chosen - purged} are being handled, or were removed in the meantime.` : ''
  print({ queue: home, from: queue.name, count: chosen, purged }, options, () => `${purged} purged.${others}`)
}

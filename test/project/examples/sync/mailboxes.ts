/** The accounts of the kill test. The test and its worker both need them. */

/** More accounts than a split has slots, and more than one page each, so that the syncs give up their slots. */
export const ACCOUNTS = Array.from({ length: 10 }, (_, index) => `account-${index}`)
/** Each account has this many good mails, after one bad mail with the id 0. */
export const GOOD_MAILS = 600

/** One line of the worker's log. */
export type Entry = { readonly account: string } & ({ readonly id: string } | { readonly cursor: string })

export function entriesOf(log: string): Entry[] {
  // The last line is empty, or is still being written.
  return log
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line))
}

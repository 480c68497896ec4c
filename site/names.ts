/**
 * Decides where a name in backticks leads. A name with several meanings gets no link, because a wrong link is worse than none.
 */
import type { Name, ReferencePage } from './page.ts'

/** The addresses of all meanings of each way to write a name. */
export type Meanings = Record<string, string[]>

export function meaningsIn(pages: readonly ReferencePage[]): Meanings {
  const names = pages.flatMap(({ path, names }) =>
    names.map((each) => ({ ...each, address: `/${path}${each.anchor && '#'}${each.anchor}` })),
  )
  const meanings = new Map<string, Set<string>>()
  const add = (text: string, address: string) => meanings.set(text, (meanings.get(text) ?? new Set()).add(address))
  for (const { name, address, types = [], isCopy } of names.toSorted(copiesLast)) {
    add(name, address)
    const [, owner, member] = /^([A-Z]\w*)\.(\w+)$/.exec(name) ?? []
    if (!owner || !member) continue
    if (!(isCopy && meanings.has(member))) add(member, address)
    add(name.charAt(0).toLowerCase() + name.slice(1), address)
    for (const type of types)
      for (const inner of names.filter((each) => each.name.startsWith(`${type}.`)))
        add(member + inner.name.slice(type.length), inner.address)
  }
  return Object.fromEntries([...meanings].map(([text, addresses]) => [text, [...addresses]]))
}

/** The address of a piece of code such as `queue.work()` or `perKey: { … }`, on a page about these `topics`. */
export function addressOf(meanings: Meanings, text: string, topics: readonly string[]): string | undefined {
  const name = text.replace(/^new /, '').replace(/(\(.*\)|<.*>|: .*)$/, '')
  const all = Object.hasOwn(meanings, name) ? (meanings[name] ?? []) : []
  // Two entries may export one type.
  if (/^[A-Z]/.test(name)) return all[0]
  const near = all.filter((address) => topics.some((file) => address.includes(`/api/${file}.md`)))
  // A plain word, such as `ready` or `run`, is mostly a state or a variable. So it must be an option, and nothing else.
  if (/^[a-z]+$/.test(text)) return all.every(isOption) ? (theOnly(all) ?? theOnly(near)) : undefined
  return theOnly(all) ?? theOnly(all.filter(isExport)) ?? theOnly(near) ?? theOnly(near.filter(isOption))
}

function copiesLast(one: Name, other: Name): number {
  return Number(one.isCopy ?? false) - Number(other.isCopy ?? false)
}

function theOnly(addresses: readonly string[]): string | undefined {
  return addresses.length === 1 ? addresses[0] : undefined
}

function isExport(address: string): boolean {
  return /#\w+$/.test(address)
}

function isOption(address: string): boolean {
  return /Options?\.\w+$/.test(address)
}

/**
 * Names the files of the reference that a page is about. A page whose programs import a subpath speaks of that subpath.
 * Any other page speaks of the root.
 */
export function topicsOf(markdown: string): readonly string[] {
  const imports = markdown.matchAll(/(?:^# |from ')millrace\/(workflow|http|broker|driver)\b/gm)
  const subpaths = [...imports].map(([, subpath]) => subpath as string)
  return subpaths.length > 0 ? subpaths : ['queues', 'pipelines']
}

/**
 * The ranking of the search. A question leads to the guide and the manual, and a name leads to the reference.
 *
 * VitePress sends each function to the browser as text, so a function can use nothing outside itself.
 */
import type { DefaultTheme } from 'vitepress'

export const miniSearch: NonNullable<DefaultTheme.LocalSearchOptions['miniSearch']> = {
  options: {
    tokenize: (text: string, field?: string): string[] => {
      const words: string[] = text.match(/[\p{L}\p{N}_]+/gu) ?? []
      // A name gives an exact term too: `=mergeMap`, or `.work` for `queue.work`.
      const names = /\S[\s/]+\S/.test(text) ? words.filter((word) => /^[a-z]+[A-Z]/.test(word)) : words.slice(-1)
      const isQuery = field === undefined
      if (isQuery) return [...words, ...names.map((name) => (text.includes(`.${name}`) ? '.' : '=') + name)]
      const exact = field === 'title' ? names.flatMap((name) => [`=${name}`, `.${name}`]) : []
      // A query for "timeout" finds `timeoutMs` too.
      const parts = words.map((word) => word.split(/_|(?<=[a-z])(?=[A-Z])/)).filter(({ length }) => length > 1)
      return [...words, ...exact, ...parts.flat()]
    },
    // Drops the words that any question has, and cuts the endings of the others.
    processTerm: (term: string): string | null => {
      if (/^[=.]/.test(term)) return term
      const word = term.toLowerCase()
      const filler =
        /^(.|an|the|and|or|but|if|so|of|to|in|into|on|at|by|as|for|from|with|about|is|are|was|be|been|do|does|did|don|doesn|has|have|can|could|should|would|will|how|what|when|where|which|who|why|it|its|this|that|there|me|my|we|our|you|your|use|using|get|make|want|need|way|happens?|them|they|their|than|then|just|already|any|some|across|while|up)$/
      if (filler.test(word)) return null
      const stem = word
        .replace(/(?<=..[^su])s$/, '')
        .replace(/(?<=[aeiouy].+)(ing|ed)$|(?<=.{4})(ation|ion|ment|ure|ly)$/, '')
        .replace(/(?<=...)(ie|[eiy])$/, '')
        .replace(/(?<=..)([^s])\1$/, '$1')
      // The docs call a job a message.
      return /^(job|task)$/.test(stem) ? 'messag' : stem
    },
  },
  searchOptions: {
    // One common word in a short heading must not outweigh a section whose text is about the question.
    boost: { title: 1, text: 1.25, titles: 1 },
    bm25: { k: 2, b: 0.75, d: 0 },
    weights: { prefix: 0.2, fuzzy: 0.15 },
    prefix: (term: string): boolean => !/^=[a-z]+$/.test(term),
    fuzzy: (term: string): number => (/^\w{5}/.test(term) ? 1 : 0),
    boostDocument: (id: string, term: string): number => {
      // A member with a plain name, such as `retry`, is a subject of the manual too, so it gets no lead.
      const isName = term.startsWith('=') ? !/\.[a-z]+$/.test(id) : /^\.|_/.test(term)
      if (/decisions|CHANGELOG|CONTRIBUTING|contributing|http-types|api\/driver/.test(id)) return isName ? 1 : 0.2
      if (id.includes('/reference/')) return (isName ? 4 : 0.3) * (/api\/(queues|pipelines)/.test(id) ? 1.2 : 1)
      // These pages touch every subject, and teach none.
      if (/manual\/(operators|upgrading|performance|how-it-is-tested)|glossary/.test(id)) return 0.6
      // The page of one product is for a question that names the product.
      const product = /manual\/(?:from-)?(sqs|rabbitmq|nats|etcd|redis|sqlite|postgres|bullmq|inngest)/.exec(id)?.[1]
      if (product) return term.startsWith(product.slice(0, 5)) ? 1.5 : 0.7
      // If both answer a question about equally well, the guide comes before the manual.
      if (id.includes('docs/guide')) return 1.15
      return id.includes('docs/manual') ? 1 : 0.4
    },
  },
}

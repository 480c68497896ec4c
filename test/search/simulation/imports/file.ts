/** The content of the file, the ways to edit it, and the objects that a parser makes of it. */
import { Random } from '../../../support/random.ts'

/** A line with a negative price is bad. */
export interface Line {
  readonly id: number
  readonly price: number
}

export interface Row {
  readonly id: number
  price: number
}

export type Item = Row | Row[]

export interface Edit {
  readonly kind: keyof typeof EDITS
  readonly seed: number
}

export type Shape = keyof typeof SHAPES

export function isBad({ price }: Line): boolean {
  return price < 0
}

export function isSame(one: Line, other: Line | undefined): boolean {
  return one.id === other?.id && one.price === other.price
}

export function fileOf(rows: number, badRows: readonly number[]): Line[] {
  return Array.from({ length: rows }, (_, id) => ({ id, price: (badRows.includes(id) ? -1 : 1) * (11 + 10 * id) }))
}

export const EDITS = {
  'delete the bad rows': (lines) => lines.filter((line) => !isBad(line)),
  'correct the bad rows': (lines) => lines.map(({ id, price }) => ({ id, price: Math.abs(price) })),
  'delete a row': (lines, random) => lines.toSpliced(random.below(lines.length), 1),
  'insert a row': (lines, random) => {
    const at = random.below(lines.length + 1)
    return lines.toSpliced(at, 0, { id: at - (1 + random.below(2 ** 20 - 1)) / 2 ** 20, price: 7 })
  },
  'change a price': (lines, random) => {
    const changed = random.pick(lines)
    return lines.map((line) => (line === changed ? { id: line.id, price: 2 * line.price } : line))
  },
  'swap two rows': (lines, random) => {
    const [one, other] = [random.pick(lines), random.pick(lines)]
    return lines.map((line) => (line === one ? other : line === other ? one : line))
  },
  shuffle: (lines, random) => random.shuffled(lines),
} satisfies Record<string, (lines: readonly Line[], random: Random) => Line[]>

export function edited(lines: readonly Line[], edit: Edit | undefined): readonly Line[] {
  return edit ? EDITS[edit.kind](lines, new Random(edit.seed)) : lines
}

class Article {
  readonly id: number
  public price: number

  constructor(id: number, price: number) {
    this.id = id
    this.price = price
  }
}

class PrivateArticle {
  readonly kind = 'article'
  readonly #id: number
  #price: number

  constructor({ id, price }: Line) {
    this.#id = id
    this.#price = price
  }

  get id(): number {
    return this.#id
  }

  get price(): number {
    return this.#price
  }

  set price(price: number) {
    this.#price = price
  }
}

/** As the row of an ORM. Only its methods reach its fields, so all these rows look equal. */
class OpaqueArticle {
  readonly kind = 'article'
  readonly #fields: Map<string, number>

  constructor(line: Line) {
    this.#fields = new Map(Object.entries(line))
  }

  get id(): number {
    return this.fields().get('id') as number
  }

  get price(): number {
    return this.fields().get('price') as number
  }

  set price(price: number) {
    this.fields().set('price', price)
  }

  fields(): Map<string, number> {
    return this.#fields
  }
}

export const SHAPES = {
  plain: (line) => ({ ...line }),
  date: (line) => ({ ...line, extra: new Date(86_400_000) }),
  NaN: (line) => ({ ...line, extra: Number.NaN }),
  buffer: (line) => ({ ...line, extra: Buffer.from('photo') }),
  instance: ({ id, price }) => new Article(id, price),
  private: (line) => new PrivateArticle(line),
  opaque: (line) => new OpaqueArticle(line),
} satisfies Record<string, (line: Line) => Row>

export function rowsIn(item: Item): Row[] {
  return Array.isArray(item) ? item : [item]
}

/**
 * Reads the exports of each entry point from the compiler.
 *
 * An exported type stands once, under its public name. Every other type of ours is spelled out where it is used, so its name
 * and its file do not matter.
 */
import { join } from 'node:path'
import {
  API,
  type Checker,
  type NodeHandle,
  type Signature,
  SignatureKind,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from 'typescript/sync'
import { ENTRY_FILES } from '../../../support/entry-files.ts'
import type { Direction, Surface } from '../../../support/releases/surface/entries.ts'

/** Millrace makes these, and programs only pass them on. So their members need not work in both directions. */
const MADE_BY_US = ['MillraceWarning', 'Delivery', 'Flow', 'ForwardTarget', 'QueueSource']
const OPPOSITE = { in: 'out', out: 'in', both: 'both' } as const

export function readTypes(root: string): Surface {
  const api = new API({ cwd: root })
  try {
    const [project] = api.createSnapshot({ openProjects: [join(root, 'tsconfig.json')] }).getProjects()
    if (!project) throw new Error('the compiler has not opened the project')
    const reader = new TypeReader(project.checker)
    for (const [entry, file] of ENTRY_FILES) {
      const source = project.program.getSourceFile(join(root, file))
      if (!source) throw new Error(`found no source file for the entry point ${entry}`)
      reader.addModule(project.checker.getSymbolAtLocation(source) as TypeSymbol, `${entry}/`.replace('millrace/', ''))
    }
    return reader.read()
  } finally {
    api.close()
  }
}

class TypeReader {
  readonly checker: Checker
  readonly #surface: Surface = new Map()
  /** The path of each exported type. */
  readonly #exported = new Map<TypeSymbol, string>()
  readonly #values = new Map<string, TypeSymbol>()
  /** How the values of the package use each exported type. */
  readonly #directions = new Map<TypeSymbol, Direction>()
  readonly #unread = new Set<TypeSymbol>()
  /** The types that are being spelled out. One of them may contain itself. */
  readonly #open = new Set<Type>()

  constructor(checker: Checker) {
    this.checker = checker
  }

  addModule(module: TypeSymbol, prefix: string): void {
    for (const symbol of this.checker.getExportsOfModule(module)) {
      const declared = symbol.flags & SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol
      const [path, firstPath] = [prefix + symbol.name, this.#exported.get(declared)]
      if (this.checker.getPropertyOfType(this.#typeOf(module), symbol.name)) this.#values.set(path, declared)
      if (firstPath) this.#set(path, 'out', firstPath)
      else if (declared.flags & SymbolFlags.Type) this.#exported.set(declared, path)
    }
  }

  read(): Surface {
    for (const [path, symbol] of this.#values) {
      if (symbol.flags & SymbolFlags.Class) {
        this.#use(symbol, 'out')
        this.#addClassValue(`${path}.class`, this.#typeOf(symbol))
      } else this.#add(symbol.flags & SymbolFlags.Type ? `${path}.value` : path, this.#typeOf(symbol), 'out')
    }
    this.#readUsedTypes()
    for (const symbol of this.#exported.keys()) if (!this.#directions.has(symbol)) this.#use(symbol, 'out')
    this.#readUsedTypes()
    return this.#surface
  }

  #use(symbol: TypeSymbol, direction: Direction): void {
    const before = this.#directions.get(symbol)
    const isOurs = symbol.flags & SymbolFlags.Class || MADE_BY_US.includes(symbol.name)
    const joined = before === undefined || before === direction ? direction : 'both'
    this.#directions.set(symbol, isOurs ? 'out' : joined)
    if (this.#directions.get(symbol) !== before) this.#unread.add(symbol)
  }

  /** Reads a type again when it turns out to go in both directions. */
  #readUsedTypes(): void {
    for (const symbol of this.#unread) {
      this.#unread.delete(symbol)
      const [path, direction] = [this.#exported.get(symbol) as string, this.#directions.get(symbol) as Direction]
      const type = this.checker.getDeclaredTypeOfSymbol(symbol)
      if (isForeign(symbol)) this.#set(path, direction, 'foreign')
      else this.#add(path, type, direction, { own: symbol })
      this.#addTypeParameters(path, type.isClassOrInterface() ? type.getTypeParameters() : type.getAliasTypeArguments())
    }
  }

  /** The constructor and the static members. */
  #addClassValue(path: string, type: Type): void {
    this.#set(path, 'out', 'class')
    for (const signature of this.checker.getSignaturesOfType(type, SignatureKind.Construct))
      if (!isHidden(signature.declaration)) this.#addParameters(path, signature, 'in')
    const statics = this.checker
      .getPropertiesOfType(type)
      .filter((each) => each.name !== 'prototype' && !isForeign(each))
    this.#addMembers(path, statics, 'out')
  }

  #set(path: string, direction: Direction, type: string, isOptional = false): void {
    this.#surface.set(path, { isOptional, direction, types: [type] })
  }

  #add(path: string, type: Type, direction: Direction, { isOptional = false, own }: Place = {}): void {
    // `'a' | (string & {})` takes any string. Its literals are only suggestions for an editor.
    if (type.isUnionType() && type.getTypes().some(isAnyString)) return this.#set(path, direction, 'string', isOptional)
    const isSplit = type.isUnionType() && this.#exportedAs(type, own) === undefined
    const members = (isSplit ? type.getTypes() : [type]).filter(
      ({ flags }) => !(isOptional && flags & TypeFlags.Undefined),
    )
    const described = members.flatMap((member) =>
      this.#describe(path, member, direction, { own, isVariant: members.length > 1 }),
    )
    const types = described.join('\n').replace('false\ntrue', 'boolean').split('\n')
    this.#surface.set(path, { isOptional, direction, types: [...new Set(types)].map((each) => each || 'never').sort() })
  }

  #exportedAs(type: Type, own?: TypeSymbol): TypeSymbol | undefined {
    return [type.getAliasSymbol(), type.getSymbol()].find(
      (symbol) => symbol && symbol !== own && this.#exported.has(symbol),
    )
  }

  /** Returns the text of one member of a union, and adds an entry for each of its parts. */
  #describe(path: string, type: Type, direction: Direction, { own, isVariant }: Place): string[] {
    if (type.isStringLiteralType()) return [`'${type.value}'`]
    const exported = this.#exportedAs(type, own)
    if (exported) this.#use(exported, direction)
    const named = exported ?? foreignNameOf(type)
    if (named?.name === 'Uint8Array') return [named.name]
    if (named || (type.isTypeReference() && this.checker.isTupleType(type)))
      return [this.#name(path, type, direction, named)]
    if (!(type.isObjectType() || type.isIntersectionType()))
      return [this.checker.typeToString(type).replaceAll(' | ', '|')]
    if (this.#open.has(type)) return ['itself']
    this.#open.add(type)
    const texts = (isVariant && this.#spellVariants(path, type, direction)) || [this.#spell(path, type, direction)]
    this.#open.delete(type)
    return texts
  }

  /** `Promise<Delivery<T>>`. A type argument that is a union or has parts gets an entry of its own. */
  #name(path: string, type: Type, direction: Direction, symbol: TypeSymbol | undefined): string {
    const name = symbol?.name ?? 'Tuple'
    const isAlias = symbol !== undefined && symbol === type.getAliasSymbol()
    const ofReference = type.isTypeReference() ? this.checker.getTypeArguments(type) : []
    const texts = (isAlias ? type.getAliasTypeArguments() : ofReference).map((argument, index) => {
      const inner = `${path}[${name}${index || ''}]`
      this.#add(inner, argument, direction)
      const types = this.#surface.get(inner)?.types.join(' | ') as string
      if (/ \| |…|\{|^(members|function)$/.test(types)) return '…'
      this.#surface.delete(inner)
      return types
    })
    while (texts.at(-1) === 'any') texts.pop()
    return texts.length > 0 ? `${name}<${texts.join(', ')}>` : name
  }

  /** An object in a union stands under each value of its tag, such as `state`. */
  #spellVariants(path: string, type: Type, direction: Direction): string[] | undefined {
    const tag = ['type', 'kind', 'state'].map((name) => this.checker.getPropertyOfType(type, name)).find(Boolean)
    if (!tag) return undefined
    const values = this.#typeOf(tag)
    return (values.isUnionType() ? values.getTypes() : [values]).map((value) => {
      const variant = `{${tag.name}=${this.checker.typeToString(value).replaceAll('"', '')}}`
      this.#set(path + variant, direction, 'members')
      this.#addMembers(
        path + variant,
        this.checker.getPropertiesOfType(type).filter((each) => each !== tag),
        direction,
      )
      return variant
    })
  }

  #spell(path: string, type: Type, direction: Direction): string {
    // TypeScript infers from the last overload, as in `Parameters<typeof f>`. So only a new first overload leaves all paths as they are.
    const signatures = this.checker.getSignaturesOfType(type, SignatureKind.Call).toReversed()
    for (const [index, signature] of signatures.entries()) {
      const call = index === 0 ? path : `${path}#${index}`
      if (index > 0) this.#set(call, direction, 'function')
      this.#addTypeParameters(call, signature.getTypeParameters())
      this.#addParameters(call, signature, OPPOSITE[direction])
      this.#add(`${call}()`, this.checker.getReturnTypeOfSignature(signature) as Type, direction)
    }
    if (signatures.length > 0) return 'function'
    for (const { keyType, valueType } of this.checker.getIndexInfosOfType(type))
      this.#add(`${path}[${this.checker.typeToString(keyType)}]`, valueType, direction)
    const inherited = this.#addBases(path, type, direction)
    const members = this.checker.getPropertiesOfType(type).filter((member) => !inherited.includes(placeOf(member)))
    this.#addMembers(path, members, direction)
    return 'members'
  }

  /** An exported class stands for its members, and so does a type of another package. Returns the places of those members. */
  #addBases(path: string, type: Type, direction: Direction): string[] {
    return (type.getBaseTypes() ?? []).flatMap((base) => {
      const symbol = base.getSymbol()
      if (!symbol || !isNamed(symbol)) return []
      if (!isForeign(symbol) && !(symbol.flags & SymbolFlags.Class && this.#exported.has(symbol))) return []
      this.#add(`${path}.extends:${symbol.name}`, base, direction)
      return this.checker.getPropertiesOfType(base).map(placeOf)
    })
  }

  #addMembers(path: string, members: readonly TypeSymbol[], direction: Direction): void {
    for (const member of members.filter(({ declarations }) => !isHidden(declarations[0]))) {
      // The name of a well-known symbol ends in a number that differs from run to run.
      const inner = `${path}.${member.name.replace(/^__(@\w+)@\d+$/, '$1')}`
      const isOptional = (member.flags & SymbolFlags.Optional) !== 0
      if (isForeign(member)) this.#set(inner, direction, 'foreign', isOptional)
      else this.#add(inner, this.#typeOf(member), direction, { isOptional })
    }
  }

  #addParameters(path: string, signature: Signature, direction: Direction): void {
    for (const [index, parameter] of signature.getParameters().entries()) {
      const { questionToken, initializer, dotDotDotToken } = nodeOf(parameter.declarations[0])
      const isOptional = Boolean(questionToken ?? initializer ?? dotDotDotToken)
      this.#add(`${path}(${index})`, this.#typeOf(parameter), direction, { isOptional })
    }
  }

  #addTypeParameters(path: string, parameters: readonly Type[]): void {
    for (const parameter of parameters.filter((each) => each.isTypeParameter())) {
      const { name, declarations } = parameter.getSymbol() as TypeSymbol
      const constraint = this.checker.getConstraintOfTypeParameter(parameter) ?? this.checker.getUnknownType()
      this.#add(`${path}<${name}>`, constraint, 'in', { isOptional: Boolean(nodeOf(declarations[0]).defaultType) })
    }
  }

  #typeOf(symbol: TypeSymbol): Type {
    return this.checker.getTypeOfSymbol(symbol) as Type
  }
}

interface Place {
  readonly isOptional?: boolean
  /** The exported type that this entry defines. */
  readonly own?: TypeSymbol | undefined
  readonly isVariant?: boolean
}

/** `Promise` and `RedisOptions` are names. `Partial<…>` and its kind are spelled out. */
function foreignNameOf(type: Type): TypeSymbol | undefined {
  const [alias, symbol] = [type.getAliasSymbol(), type.getSymbol()]
  if (alias && isForeign(alias) && type.getAliasTypeArguments().length === 0) return alias
  return symbol && isNamed(symbol) && isForeign(symbol) ? symbol : undefined
}

function isNamed({ flags }: TypeSymbol): boolean {
  return (flags & (SymbolFlags.Class | SymbolFlags.Interface)) !== 0
}

function placeOf({ name, declarations: [first] }: TypeSymbol): string {
  return `${name} ${first?.path} ${first?.index}`
}

/** Whether another package, or the language, declares it. */
function isForeign({ declarations: [first] }: TypeSymbol): boolean {
  return first !== undefined && /\/node_modules\/|^bundled:/.test(first.path)
}

/** Whether a member is private, or left out of the published types. */
function isHidden(declaration: NodeHandle | undefined): boolean {
  const node = declaration?.resolve()
  if (!node) return false
  const [, comment = '', code = ''] =
    /^(\s*\/\*[\s\S]*?\*\/)?\s*(.*)/.exec(node.getSourceFile().text.slice(node.pos, node.end)) ?? []
  return comment.includes('@internal') || /^(private |(\w+ )*\*?#)/.test(code)
}

function nodeOf(declaration: NodeHandle | undefined) {
  return (declaration?.resolve() ?? {}) as Partial<
    Record<'questionToken' | 'initializer' | 'dotDotDotToken' | 'defaultType', object>
  >
}

function isAnyString(type: Type): boolean {
  return type.isIntersectionType() && type.getTypes().some(({ flags }) => flags & TypeFlags.String)
}

/** Writes one export as Markdown: its signature, its comment, and the same for each of its members. */
import {
  type CommentDisplayPart,
  type DeclarationReflection,
  makeRecursiveVisitor,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  type SignatureReflection,
  type SomeType,
  type TypeParameterReflection,
  UnknownType,
} from 'typedoc'
import { blocks, code, fence, heading } from '../page.ts'
import { usualOptionsFirst } from './tiers.ts'

/** The site links the types in a block of this language. */
const SIGNATURE = 'ts signature'

export function sectionOf(exported: DeclarationReflection, isDocumented: (name: string) => boolean): string {
  const { name, signatures } = exported
  const own = membersOf(exported).filter((member) => !isDocumented(baseOf(member)))
  const inherited = [...new Set(membersOf(exported).map(baseOf).filter(isDocumented))].map((base) => {
    const members = membersOf(exported).filter((member) => baseOf(member) === base)
    return `From ${code(base)}: ${members.map((member) => `*${member.name}*`).join(', ')}.`
  })
  const members = sectionsIn(exported, isDocumented).map((member) =>
    blocks(heading(3, titleOf(member), `${name}.${member.name}`), descriptionOf(member, [])),
  )
  // A method with a section of its own would only lengthen the overview.
  const overview = own.filter((member) => !(member.signatures && hasComment(member)))
  const title = heading(2, signatures ? `${name}()` : name, name)
  return blocks(title, descriptionOf(exported, overview), ...inherited, ...members)
}

/** The members that get a section. Each other member stands only in the overview of its type, or at its base. */
export function sectionsIn(exported: DeclarationReflection, isDocumented: (name: string) => boolean) {
  return membersOf(exported).filter((member) => hasComment(member) && !isDocumented(baseOf(member)))
}

/** TypeDoc would print a method inside of a type as `any`. */
export function spellOutMethods(project: ProjectReflection): void {
  for (const method of project.getReflectionsByKind(ReflectionKind.Method).toReversed() as DeclarationReflection[])
    if (method.parent?.kindOf(ReflectionKind.TypeLiteral))
      method.type = new UnknownType(method.signatures?.map((each) => callOf(each, '', ' => ')).join(' & ') ?? '')
}

function membersOf({ name, children = [] }: DeclarationReflection): DeclarationReflection[] {
  const members = children.filter((member) => !member.name.startsWith('['))
  return name.endsWith('Options') ? usualOptionsFirst(members) : members
}

/** The type from which a member is inherited, or `''`. */
function baseOf({ inheritedFrom }: DeclarationReflection): string {
  return inheritedFrom?.name.replace(/[<.].*/s, '') ?? ''
}

function hasComment(member: DeclarationReflection): boolean {
  return [member, ...member.getAllSignatures()].some((each) => commentOf(each) !== '')
}

export function commentOf({ comment }: Reflection): string {
  const tags = (comment?.blockTags ?? []).filter(({ tag }) => tag === '@example' || tag === '@remarks')
  return blocks(textOf(comment?.summary), ...tags.map(({ content }) => textOf(content)))
}

function textOf(parts: readonly CommentDisplayPart[] = []): string {
  return parts.map(({ kind, text }) => (kind === 'inline-tag' ? code(text) : text)).join('')
}

function titleOf({ name, kind, signatures, parent }: DeclarationReflection): string {
  if (kind === ReflectionKind.Constructor) return `new ${parent?.name}()`
  return signatures ? `${name}()` : name
}

function descriptionOf(declaration: DeclarationReflection, overview: readonly DeclarationReflection[]): string {
  const { signatures = [], getSignature, type } = declaration
  const lines = overview.flatMap((member) => member.signatures?.map((each) => callOf(each)) ?? headOf(member))
  const body = lines.length > 0 ? ` {\n  ${lines.join('\n').replaceAll('\n', '\n  ')}\n}` : ''
  const calls = signatures.map((signature) =>
    blocks(
      fence(SIGNATURE, callOf(signature)),
      commentOf(signature.comment ? signature : declaration),
      notesOf([...(signature.parameters ?? []).map((each) => each.type), signature.type]),
    ),
  )
  if (calls.length > 0) return blocks(...calls)
  return blocks(fence(SIGNATURE, headOf(declaration) + body), commentOf(getSignature ?? declaration), notesOf([type]))
}

function headOf(declaration: DeclarationReflection): string {
  const { kind, name, flags, extendedTypes, typeParameters, type = declaration.getSignature?.type } = declaration
  const generic = name + typeParametersOf(typeParameters)
  const bases = extendedTypes ? ` extends ${extendedTypes.join(', ')}` : ''
  if (!type) return `${kind === ReflectionKind.Class ? 'class' : 'interface'} ${generic}${bases}`
  if (kind === ReflectionKind.Variable) return `const ${name}: ${type}`
  if (kind !== ReflectionKind.TypeAlias) return `${name}${flags.isOptional ? '?' : ''}: ${type}`
  return type.type === 'union' ? [`type ${generic} =`, ...type.types].join('\n  | ') : `type ${generic} = ${type}`
}

function callOf(signature: SignatureReflection, name = signature.name, arrow = ': '): string {
  const { kind, typeParameters, parameters = [], type, parent } = signature
  const texts = parameters.map(({ name, flags, defaultValue, type }) => {
    const label = name === '__namedParameters' ? 'options' : name
    return `${flags.isRest ? '...' : ''}${label}${flags.isOptional || defaultValue ? '?' : ''}: ${type}`
  })
  const list = texts.join(', ').length > 50 ? `\n  ${texts.join(',\n  ')},\n` : texts.join(', ')
  if (kind === ReflectionKind.ConstructorSignature) return `constructor(${list})`
  return `${name}${name && parent.flags.isOptional ? '?' : ''}${typeParametersOf(typeParameters)}(${list})${arrow}${type}`
}

function typeParametersOf(parameters: readonly TypeParameterReflection[] = []): string {
  const texts = parameters.map(
    ({ name, type, default: usual }) => `${name}${type ? ` extends ${type}` : ''}${usual ? ` = ${usual}` : ''}`,
  )
  return texts.length > 0 ? `<${texts.join(', ')}>` : ''
}

/** Lists the comments inside of types: those of the members of a union, and of the fields of an object. */
function notesOf(types: readonly (SomeType | undefined)[]): string {
  const notes = new Set<string>()
  const note = (label: string, text: string) => text && notes.add(`- ${code(label)}: ${text.replaceAll('\n', '\n  ')}`)
  const visitor = makeRecursiveVisitor({
    union({ types, elementSummaries }) {
      for (const [index, member] of types.entries()) note(labelOf(member), textOf(elementSummaries?.[index]))
    },
    reflection({ declaration }) {
      for (const field of membersOf(declaration)) note(field.name, commentOf(field.signatures?.[0] ?? field))
    },
  })
  for (const type of types) type?.visit(visitor)
  return [...notes].join('\n')
}

/** An object in a union goes by its first field, such as `type: "stopped"`. */
function labelOf(member: SomeType): string {
  const [, firstField] = /\{ (\w+: "[^;}]*")/.exec(String(member)) ?? []
  return firstField ?? String(member)
}

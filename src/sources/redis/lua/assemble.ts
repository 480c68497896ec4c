/**
 * Joins the Lua files into the one script that the Redis backend runs, for `../source.ts`. It inlines constants, and
 * resolves calls between the files. It parses the Lua, so it replaces only identifiers, and never text inside a string.
 *
 * It also catches mistakes early. Redis would only report them in the middle of an operation, without undoing the
 * earlier writes. So it throws for a misspelt constant, variable or function, and for a Redis command that the
 * documented ACL does not allow. It also formats each integer argument of a command: see `integer-arguments.ts`.
 *
 * A *module* is a Lua file whose functions are called through its name: `upkeep.lua` defines `Upkeep.sweep`. Each
 * script call has to create its functions anew, which costs as much as a small Redis command. So a module is loaded
 * only when a call uses it.
 */
import { basename } from 'node:path'
import luaparse, { type CallExpression, type Identifier, type Node } from 'luaparse'
import { integerArgumentsOf, textOf } from './integer-arguments.ts'

export interface LuaFile {
  readonly name: string
  readonly text: string
}

export interface Parts {
  /** The files that run first in every call. Their top-level local names are visible in all other files. */
  readonly heads: readonly LuaFile[]
  readonly modules: readonly LuaFile[]
  /** The entry point, which runs last in every call. */
  readonly main: LuaFile
  readonly constants: Readonly<Record<string, unknown>>
  /**
   * The Redis commands that the files may `call`, each with its minimum number of arguments. Available in Lua as
   * `COMMANDS`.
   */
  readonly commands: Readonly<Record<string, number>>
}

const BUILT_INS = [
  ...['KEYS', 'ARGV', 'redis', 'bit', 'cjson', 'cmsgpack', 'struct', 'math', 'string', 'table'],
  ...['ipairs', 'next', 'pairs', 'pcall', 'tonumber', 'tostring', 'type', 'unpack'],
]

export function assemble({ heads, modules, main, constants, commands }: Parts): string {
  const names = modules.map(moduleNameOf)
  const linker = new Linker(names, { ...constants, COMMANDS: commands }, Object.keys(commands))
  const before = heads.map((file) => linker.link(file, 'head'))
  const definitions = modules.map((file) => {
    const [name, text] = [moduleNameOf(file), linker.link(file, 'module')]
    // Declare all fields of the module's table up front, because growing a table is slow in Lua.
    const fields = linker.functionsOf(name).map((field) => `${field} = false`)
    return `if name == '${name}' then modules.${name} = { ${fields.join(', ')} }\n${text}\nreturn modules.${name} end`
  })
  const after = linker.link(main, 'main')
  linker.checkFunctions()
  return `local load_modules, modules
${before.join('\n')}
function load_modules()
if modules then return modules end
modules = setmetatable({}, { __index = function(_, name)
${definitions.join('\n')}
end })
return modules
end
${after}`
}

/** Derives a module's name from its file name: `queue-store.lua` defines `QueueStore`. */
function moduleNameOf({ name }: LuaFile): string {
  const words = basename(name, '.lua').split('-')
  return words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')
}

/** A syntax node with the fields that luaparse adds at run time. */
type Parsed<T> = T & { readonly range: readonly [number, number]; readonly isLocal?: boolean }

/** Returns `file:line` for a node, for error messages. */
type Where = (node: Parsed<Node>) => string

/** A replacement for a range of a file. An empty range inserts the text. */
interface Edit {
  readonly range: readonly [number, number]
  readonly text: string
}

class Linker {
  readonly modules: readonly string[]
  readonly constants: Readonly<Record<string, unknown>>
  readonly commands: readonly string[]
  readonly #known = new Set(BUILT_INS)
  readonly #defined = new Set<string>()
  /** Each module function that is used somewhere, with a function that returns the location of one use. */
  readonly #used = new Map<string, () => string>()

  constructor(modules: readonly string[], constants: Readonly<Record<string, unknown>>, commands: readonly string[]) {
    this.modules = modules
    this.constants = constants
    this.commands = commands
  }

  /**
   * Returns a file's text with its constants inlined and its module names resolved. Strips the comments, because every
   * server would store them.
   */
  link(file: LuaFile, role: 'head' | 'module' | 'main'): string {
    const { nodes, locals } = parse(file)
    const edits = nodes.flatMap((node) => (isCommand(node) ? integerArgumentsOf(node).flatMap(asInteger) : []))
    const modules = role === 'module' ? 'modules' : 'load_modules()'
    const where: Where = ({ range }) => `${file.name}:${file.text.slice(0, range[0]).split('\n').length}`
    for (const node of nodes) {
      const { range } = node
      this.#checkUse(node, where)
      if (node.type === 'Comment') edits.push({ range, text: '' })
      // luaparse sets `isLocal` only on variables, so this test skips field names as well as local variables.
      if (node.type !== 'Identifier' || node.isLocal !== false || this.#known.has(node.name)) continue
      if (Object.hasOwn(this.constants, node.name)) edits.push({ range, text: literalOf(this.constants[node.name]) })
      else if (!this.modules.includes(node.name))
        throw new Error(`${where(node)}: ${node.name} is not a constant, variable or module`)
      else edits.push({ range, text: `${modules}.${node.name}` })
    }
    if (role === 'head') for (const name of locals) this.#known.add(name)
    return edited(file.text, edits)
  }

  functionsOf(module: string): string[] {
    return [...this.#defined]
      .filter((name) => name.startsWith(`${module}.`))
      .map((name) => name.slice(module.length + 1))
  }

  checkFunctions(): void {
    for (const [name, location] of this.#used)
      if (!this.#defined.has(name)) throw new Error(`${location()}: no file defines ${name}`)
  }

  #checkUse(node: Parsed<Node>, where: Where): void {
    const defined = node.type === 'FunctionDeclaration' && node.identifier && this.#functionIn(node.identifier)
    if (defined) this.#defined.add(defined)
    const used = this.#functionIn(node)
    if (used) this.#used.set(used, () => where(node))
    if (node.type !== 'CallExpression' || node.base.type !== 'Identifier' || node.base.name !== 'call') return
    const command = textOf(node.arguments[0]) ?? 'a command without a fixed name'
    // `TIME` is allowed although it is not in `commands`, the list whose permissions the Lua script checks before its
    // first write. `TIME` takes no key, and itself runs before that write.
    if (command !== 'TIME' && !this.commands.includes(command))
      throw new Error(`${where(node)}: access lists do not allow ${command}`)
  }

  #functionIn(node: Node): string | undefined {
    if (node.type !== 'MemberExpression' || node.base.type !== 'Identifier') return undefined
    return this.modules.includes(node.base.name) ? `${node.base.name}.${node.identifier.name}` : undefined
  }
}

/** Whether a node sends a Redis command, through `call` or `redis.pcall`. */
function isCommand(node: Node): node is CallExpression {
  if (node.type !== 'CallExpression') return false
  const { base } = node
  if (base.type === 'MemberExpression') return base.identifier.name === 'pcall'
  return base.type === 'Identifier' && base.name === 'call'
}

/** Returns the edits that wrap an expression in `('%d'):format(…)`, so that it is sent as a plain integer. */
function asInteger(node: Node): Edit[] {
  const [start, end] = (node as Parsed<Node>).range
  return [
    { range: [start, start], text: "('%d'):format(" },
    { range: [end, end], text: ')' },
  ]
}

/** Parses a Lua file. Returns all its syntax nodes, and its top-level local names. */
function parse({ name, text }: LuaFile): { readonly nodes: Parsed<Node>[]; readonly locals: string[] } {
  const nodes: Parsed<Node>[] = []
  const onCreateNode = (node: Node) => nodes.push(node as Parsed<Node>)
  try {
    const { body } = luaparse.parse(text, {
      luaVersion: '5.1',
      scope: true,
      ranges: true,
      onCreateNode,
    })
    const declared = body.flatMap((node) => {
      if (node.type === 'FunctionDeclaration' && node.isLocal) return [node.identifier as Identifier]
      return node.type === 'LocalStatement' ? node.variables : []
    })
    return { nodes, locals: declared.map((identifier) => identifier.name) }
  } catch (cause) {
    throw new Error(`${name}: ${(cause as Error).message}`, { cause })
  }
}

function edited(text: string, edits: readonly Edit[]): string {
  let result = ''
  let from = 0
  for (const edit of edits.toSorted((one, other) => one.range[0] - other.range[0] || one.range[1] - other.range[1])) {
    result += text.slice(from, edit.range[0]) + edit.text
    from = edit.range[1]
  }
  return result + text.slice(from)
}

/** Formats a value as a Lua literal. `null` becomes `false`, because a Lua table cannot hold nil. */
function literalOf(value: unknown): string {
  if (value === undefined) return 'nil'
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? false)
  const fields = Object.entries(value).map(([name, field]) =>
    Array.isArray(value) ? literalOf(field) : `${name} = ${literalOf(field)}`,
  )
  return `({ ${fields.join(', ')} })`
}

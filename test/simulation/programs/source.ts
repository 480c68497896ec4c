/** Prints one version of a program as JavaScript. The workers run this very text, and `app.ts` is its `app`. */
import type { Run } from 'millrace/workflow'
import type { App } from './app.js'
import { type Block, type Effect, type Statement, statementsIn } from './program.js'

/** `main`, and one function for each kind of child run. */
export type Functions = Readonly<Record<string, (run: Run, app: App) => Promise<void>>>

interface Scope {
  readonly version: number
  /** The counters of the loops around a statement. Each round of a loop is a place of its own. */
  readonly counters: readonly string[]
}

export function compile(program: Block, version: number): Functions {
  return new Function(`${sourceOf(program, version)}\nreturn { ${[...bodiesOf(program).keys()]} }`)()
}

export function sourceOf(program: Block, version: number): string {
  const functions = [...bodiesOf(program)].map(([name, body]) => {
    const lines = linesOf(body, { version, counters: [] })
    const collects = statementsIn(body).some(({ kind }) => kind === 'collect')
    const all = collects ? ['const errors = []', ...lines, 'if (errors.length > 0) throw errors[0]'] : lines
    return `async function ${name}(run, app) ${braced(all)}`
  })
  return functions.join('\n')
}

function bodiesOf(program: Block): Map<string, Block> {
  const bodies = new Map([['main', program]])
  for (const each of statementsIn(program))
    if (each.kind === 'child') bodies.set(`child${each.place}`, each.blocks.flat())
  return bodies
}

function linesOf(block: Block, scope: Scope): string[] {
  return block.flatMap((statement) => print(statement, scope))
}

function print(statement: Statement, scope: Scope): string | string[] {
  const { kind, place } = statement
  const at = `\`${[place, ...scope.counters.map((counter) => `\${${counter}}`)].join('.')}\``
  const blocks = 'blocks' in statement ? statement.blocks : []
  const lines = (index: number, inner = scope): string[] => linesOf(blocks[index] ?? [], inner)
  const block = (index: number, ...more: string[]): string => braced([...lines(index), ...more])
  const branch = (index: number): string => `(async () => ${block(index)})()`
  switch (kind) {
    case 'do':
    case 'message':
    case 'map':
    case 'mapSettled':
      return printEffect(statement, statement.name ?? `${kind} ${place}`, at)
    case 'sleep':
      return `await run.sleep('${statement.name ?? `sleep ${place}`}', ${statement.ms ?? 1})`
    case 'waitFor':
    case 'receive':
      return `await app.value(${at}, run.${kind}('${statement.value}', { timeoutMs: ${statement.ms ?? 1} }))${statement.isCaught ? '.catch(() => {})' : ''}`
    case 'throw':
      return 'if (app.isLastResultOdd) throw app.error()'
    case 'child':
      return `await app.result(${at}, run.step('child', app.workflow, app.child(${at}, 'child${place}')))`
    case 'if':
      return `if (app.isLastResultOdd) ${block(0)} else ${block(1)}`
    case 'loop':
      return `for (const i${place} of [1, 2]) ${braced(lines(0, { ...scope, counters: [...scope.counters, `i${place}`] }))}`
    case 'collect':
      return `await ${branch(0)}.catch((error) => errors.push(error))`
    case 'catch':
    case 'finally':
      return `try ${block(0)} ${kind} ${block(1)}`
    case 'rethrow':
      return `try ${block(0)} catch (error) ${block(1, 'throw error')}`
    case 'wrap':
      return `try ${block(0)} catch ${block(1, 'throw app.error()')}`
    case 'late':
      return [`const branch${place} = ${branch(0)}`, ...lines(1), `await branch${place}`]
    case 'changed': {
      const name = `'version ${statement.version}'`
      if (scope.version < statement.version) return [`app.takes(${name}, false)`, ...lines(1)]
      return `if (app.takes(${name}, run.changed(${name}))) ${block(0)} else ${block(1)}`
    }
    default:
      return blocks.length === 0 ? [] : `await Promise.${kind}([${blocks.map((_, index) => branch(index)).join(', ')}])`
  }
}

function printEffect({ kind, work, timeoutMs, undo }: Effect, name: string, at: string): string[] {
  if (kind === 'map' || kind === 'mapSettled')
    return [`await app.results(${at}, run.${kind}('${name}', app.task, app.effects(${at}, ${literal(work)})))`]
  const effect = `app.effect(${at}, ${literal({ ...work, undo: undo && (undo.isEarly ? 'early' : 'late') })})`
  const call =
    kind === 'do'
      ? `run.do('${name}', ...app.closure(${effect}${timeoutMs ? `, ${literal({ timeoutMs })}` : ''}))`
      : `run.step('${name}', app.task, ${effect})`
  const step = `await app.result(${at}, ${call})`
  if (!undo) return [step]
  const reversal = `app.reversal(${at}, ${literal(undo.work)})`
  const register = `run.undo('undo ${name}', ${undo.isMessage ? `app.task, ${reversal}` : `...app.closure(${reversal})`})`
  return undo.isEarly ? [register, step] : [step, register]
}

function literal(object: object): string {
  const fields = Object.entries(object).filter(([, value]) => value !== undefined)
  const texts = fields.map(([key, value]) => `${key}: ${typeof value === 'string' ? `'${value}'` : value}`)
  return texts.length === 0 ? '{}' : `{ ${texts.join(', ')} }`
}

function braced(lines: readonly string[]): string {
  return lines.length === 0 ? '{}' : `{\n${lines.join('\n').replace(/^/gm, '  ')}\n}`
}

/** Prints one version of a program as JavaScript. The workers run this very text, and `app.ts` is its `app`. */
import type { Run } from 'millrace/workflow'
import type { App } from './app.ts'
import { type Block, type Effect, type Statement, statementsIn } from './program.ts'
import type { ProgramScenario } from './scenario.ts'

/** `main`, and one function for each kind of child run. */
export type Functions = Readonly<Record<string, (run: Run, app: App) => Promise<void>>>

interface Scope {
  readonly version: number
  /** No run is older than this version, so later versions retire its changes. */
  readonly firstVersion: number
  /** The counters of the loops around a statement. Each round of a loop is a place of its own. */
  readonly counters: readonly string[]
  /** The local function that several statements call. */
  readonly helper?: string
}

export function compile(scenario: ProgramScenario, version: number): Functions {
  return new Function(`${sourceOf(scenario, version)}\nreturn { ${[...bodiesOf(scenario.program).keys()]} }`)()
}

export function sourceOf({ program, workers }: ProgramScenario, version: number): string {
  const functions = [...bodiesOf(program)].map(([name, body]) => {
    const lines = linesOf(body, { version, firstVersion: Math.min(...workers), counters: [] })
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
  const path = [place, ...scope.counters.map((counter) => `\${${counter}}`)].join('.')
  const at = quoted(path)
  const blocks = 'blocks' in statement ? statement.blocks : []
  const lines = (index: number, inner = scope): string[] => linesOf(blocks[index] ?? [], inner)
  const block = (index: number, ...more: string[]): string => braced([...lines(index), ...more])
  const branch = (index: number): string => `(async () => ${block(index)})()`
  const repeated = (): string => braced(lines(0, { ...scope, counters: [...scope.counters, `i${place}`] }))
  switch (kind) {
    case 'do':
    case 'message':
    case 'map':
    case 'mapSettled':
      return printEffect(statement, statement.name ?? `${kind} ${path}`, at)
    case 'sleep':
      return `await run.sleep('${statement.name ?? `sleep ${place}`}', ${statement.ms ?? 1})`
    case 'waitFor':
    case 'receive':
    case 'receiveAny':
    case 'receiveRace':
      return `await app.value(${at}, ${printWait(statement)})${statement.isCaught ? '.catch(() => {})' : ''}`
    case 'throw':
      return 'if (app.isLastResultOdd) throw app.error()'
    case 'child':
      return `await app.result(${at}, run.step('child', app.workflow, app.child(${at}, 'child${place}'), app.ofChild(${place})))`
    case 'if':
      return `if (app.isLastResultOdd) ${block(0)} else ${block(1)}`
    case 'loop':
      return `for (const i${place} of [1, 2]) ${repeated()}`
    case 'each':
      return `await Promise.all([1, 2].map(async (i${place}) => ${repeated()}))`
    case 'helper':
      return [
        `const helper${place} = async (i${place}) => ${repeated()}`,
        ...lines(1, { ...scope, helper: `helper${place}` }),
      ]
    case 'callHelper':
      return scope.helper ? `await ${scope.helper}(${at})` : []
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
    case 'changed':
      return printChange(statement.version, lines(0), lines(1), scope)
    default:
      return blocks.length === 0 ? [] : `await Promise.${kind}([${blocks.map((_, index) => branch(index)).join(', ')}])`
  }
}

function printChange(since: number, fresh: string[], old: string[], { version, firstVersion }: Scope): string[] {
  const name = `'version ${since}'`
  if (version < since) return [`app.takes(${name}, false)`, ...old]
  if (version > since && firstVersion >= since) return [`run.retire(${name})`, `app.takes(${name}, true)`, ...fresh]
  return [`if (app.takes(${name}, run.changed(${name}))) ${braced(fresh)} else ${braced(old)}`]
}

function printWait({ kind, value, ms = 1 }: Extract<Statement, { value: string }>): string {
  if (kind === 'receiveRace')
    return `Promise.race([run.receive('add'), run.receive('remove'), run.sleep('limit', ${ms})])`
  if (kind === 'receiveAny') return `run.receive(['add', 'remove'], { timeoutMs: ${ms} })`
  return `run.${kind}('${value}', { timeoutMs: ${ms}${kind === 'waitFor' ? ", whenLate: 'keep'" : ''} })`
}

function printEffect({ kind, work, timeoutMs, undo }: Effect, name: string, at: string): string[] {
  if (kind === 'map' || kind === 'mapSettled')
    return [
      `await app.results(${at}, run.${kind}(${quoted(name)}, app.task, app.effects(${at}, ${literal(work)}), app.ofMessages))`,
    ]
  const effect = `app.effect(${at}, ${literal({ ...work, undo: undo && (undo.isEarly ? 'early' : 'late') })})`
  const call =
    kind === 'do'
      ? `run.do(${quoted(name)}, ...app.closure(${effect}${timeoutMs ? `, ${literal({ timeoutMs })}` : ''}))`
      : `run.step(${quoted(name)}, app.task, ${effect}, app.ofMessages)`
  const step = `await app.result(${at}, ${work.hasTenant ? `app.asTenant(${at}, () => ${call})` : call})`
  if (!undo) return [step]
  const reversal = `app.reversal(${at}, ${literal(undo.work)})`
  const register = `run.undo(${quoted(`undo ${name}`)}, ${undo.isMessage ? `app.task, ${reversal}, app.ofMessages` : `...app.closure(${reversal})`})`
  return undo.isEarly ? [register, step] : [step, register]
}

function quoted(text: string): string {
  return text.includes('$') ? `\`${text}\`` : `'${text}'`
}

function literal(object: object): string {
  const fields = Object.entries(object).filter(([, value]) => value !== undefined)
  const texts = fields.map(([key, value]) => `${key}: ${typeof value === 'string' ? `'${value}'` : value}`)
  return texts.length === 0 ? '{}' : `{ ${texts.join(', ')} }`
}

function braced(lines: readonly string[]): string {
  return lines.length === 0 ? '{}' : `{\n${lines.join('\n').replace(/^/gm, '  ')}\n}`
}

/**
 * Finds the mutants of a source file, and rewrites its text so that it holds all of them, each behind a switch of `switches.ts`.
 * So one compilation serves all mutants, and no file in `src` ever changes.
 */
import { type ESTree, parseSync } from 'rolldown/utils'

type Node = ESTree.Node

export interface Mutant {
  readonly id: number
  readonly file: string
  readonly line: number
  /** For example "`size > 0` is always true". */
  readonly change: string
}

const SWAPS: Record<string, string> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
}
const MATH_SWAPS = new Map(
  Object.entries({ 'Math.min': 'max', 'Math.max': 'min', 'Math.ceil': 'floor', 'Math.floor': 'ceil' }),
)
/** Code outside these nodes runs once, when its module loads. No switch can change it afterwards. */
const RUNS_LATER = /Function|^PropertyDefinition$/

/** Returns the new text, and appends its mutants to `mutants`. */
export function instrument(file: string, source: string, mutants: Mutant[]): string {
  const { program, errors } = parseSync(file, source)
  if (errors[0]) throw new Error(`${file}: ${errors[0].message}`)
  const textOf = ({ start, end }: Node): string => source.slice(start, end)

  function add(node: Node, change: string): number {
    const line = source.slice(0, node.start).split('\n').length
    const code = textOf(node).replace(/\s+/g, ' ').slice(0, 80)
    return mutants.push({ id: mutants.length, file, line, change: `\`${code}\` ${change}` }) - 1
  }

  function copy(node: Node, isMutable: boolean): string {
    let text = ''
    let at = node.start
    for (const child of childrenOf(node)) {
      // In `{ name }` the key and the value are the same text.
      if (child.start < at || child.type === 'TSLiteralType') continue
      text +=
        source.slice(at, child.start) + (isMutable ? mutate(child, node) : copy(child, RUNS_LATER.test(child.type)))
      at = child.end
    }
    return text + source.slice(at, node.end)
  }

  function mutate(node: Node, parent: Node): string {
    const force = (text: string, value: boolean | undefined): string =>
      `$switches.force(${add(node, `is always ${value}`)}, ${value}, ${text})`
    return forcedValuesOf(node, parent).reduce(force, replace(node) ?? copy(node, true))
  }

  function replace(node: Node): string | undefined {
    const swap = (from: string, to: string, operands: readonly Node[]): string =>
      `$switches.swap(${add(node, `uses ${to}`)}, '${from}', '${to}', ${operands.map((each) => mutate(each, node))})`
    if (node.type === 'ExpressionStatement' && !textOf(node).startsWith('super('))
      return `{ if (!$switches.isOn(${add(node, 'is left out')})) ${copy(node, true)} }`
    if (node.type === 'BinaryExpression') {
      const joinsTexts = /^['"`]/.test(textOf(node.left)) || /^['"`]/.test(textOf(node.right))
      const to = joinsTexts ? undefined : SWAPS[node.operator]
      return to && swap(node.operator, to, [node.left, node.right])
    }
    if (node.type !== 'CallExpression') return undefined
    const to = MATH_SWAPS.get(textOf(node.callee))
    return to && swap(textOf(node.callee).slice('Math.'.length), to, node.arguments)
  }

  return copy(program, false)
}

function forcedValuesOf(node: Node, parent: Node): (boolean | undefined)[] {
  if (node.type === 'Literal') return typeof node.value === 'boolean' ? [!node.value] : []
  // Each operand gets the value that takes it out of its condition.
  if (parent.type === 'LogicalExpression') {
    if (node.type === 'LogicalExpression' && node.operator === parent.operator) return []
    if (parent.operator === '??') return node === parent.left ? [undefined] : []
    return /^(Object|Template|Array|New|Arrow)/.test(node.type) ? [] : [parent.operator === '&&']
  }
  return isCondition(node, parent) ? outcomesOf(node, parent) : []
}

function isCondition(node: Node, parent: Node): boolean {
  if (node.type === 'BinaryExpression') return /^([<>]=?|[!=]==|instanceof|in)$/.test(node.operator)
  if (node.type === 'UnaryExpression') return node.operator === '!'
  return 'test' in parent && parent.test === node && parent.type !== 'SwitchCase'
}

/** Leaves out an endless loop, and an outcome that the mutants of the operands cover. Both are too easy to catch. */
function outcomesOf(condition: Node, parent: Node): boolean[] {
  if (/^(For|While|DoWhile)Statement$/.test(parent.type)) return [false]
  return condition.type === 'LogicalExpression' ? [condition.operator === '||'] : [true, false]
}

function childrenOf(node: Node): Node[] {
  const children: Node[] = Object.values(node)
    .flat()
    .filter((value) => typeof value?.type === 'string')
  return children.sort((one, other) => one.start - other.start || other.end - one.end)
}

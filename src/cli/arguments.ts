/**
 * Declares the arguments that all subcommands share, and preprocesses the command line before `program.ts` passes it to
 * commander. Commander cannot handle an optional first argument (the store's URL), and treats every word that starts
 * with a dash as an option, although an id may start with one.
 */

import type { Command } from 'commander'
import { escaped, shellWord, withoutSecrets } from '../contract/text/safe-text.ts'
import { storeOfOperand } from '../sources/backend/store-url.ts'
import { MEMORY, URLS } from './store.ts'
import { readVariable } from './variables.ts'

export const STATES = ['ready', 'delayed', 'claimed', 'dead'] as const
export const YES = ['-y, --yes', 'skip the confirmation; required without a terminal'] as const

const ALWAYS_OPTIONS = ['-h', '--help', '-V', '--version']

interface Word {
  readonly text: string
  /** `'dashed'` means that the word starts with a dash, but is not an option of the subcommand. */
  readonly kind: 'option' | 'operand' | 'dashed'
}

export function verb(program: Command, name: string, description: string): Command {
  const url = `${URLS}. Leave it out to use MILLRACE_URL`
  return program.command(name).description(description).argument('<url>', url).option('--json', 'print JSON')
}

export function queueVerb(program: Command, name: string, description: string): Command {
  return verb(program, name, description).argument('<queue>')
}

export function idVerb(program: Command, name: string, description: string): Command {
  return verb(program, name, description).argument('<queue>', 'a queue, or a workflow').argument('<id>')
}

/**
 * Reorders the words as `SUBCOMMAND OPTIONS -- URL OPERANDS`. Unknown words that start with a dash become operands if
 * exactly that many required operands would otherwise be missing.
 */
export function sorted(command: Command, given: readonly string[]): string[] {
  if (command.commands.length > 0) {
    const [name = '', ...rest] = given
    const verb = command.commands.find((each) => each.name() === name)
    return verb ? [name, ...sorted(verb, rest)] : [...given]
  }
  const words = withUrl(command, classified(command, given))
  const count = (kind: Word['kind']) => words.filter((word) => word.kind === kind).length
  const needsId = command.name() === 'retry' && !given.includes('--all')
  const lacking = command.registeredArguments.filter(({ required }) => required || needsId).length - count('operand')
  const isOperand = ({ kind }: Word) => kind === 'operand' || (kind === 'dashed' && count('dashed') === lacking)
  const options = words.filter((word) => !isOperand(word)).map(({ text }) => text)
  return [...options, '--', ...words.filter(isOperand).map(({ text }) => text)]
}

function classified(verb: Command, given: readonly string[]): Word[] {
  const words: Word[] = []
  const rest = [...given]
  for (let text = rest.shift(); text !== undefined && text !== '--'; text = rest.shift()) {
    const [flag] = text.split('=', 1)
    const option = verb.options.find(({ short, long }) => long === flag || short === text)
    if (option?.required && !text.includes('=')) {
      const value = rest.shift() ?? verb.error(`error: option '${option.flags}' argument missing`)
      words.push({ text: `${option.long}=${value}`, kind: 'option' })
    } else words.push({ text, kind: option || ALWAYS_OPTIONS.includes(text) ? 'option' : kindOf(text) })
  }
  return [...words, ...rest.map((text): Word => ({ text, kind: 'operand' }))]
}

/**
 * Classifies a word that is not a known option. A negative number is an operand, because no option starts with a digit.
 */
function kindOf(text: string): Word['kind'] {
  return /^-\D/s.test(text) ? 'dashed' : 'operand'
}

function withUrl(verb: Command, words: readonly Word[]): readonly Word[] {
  const url = readVariable('MILLRACE_URL')
  const first = words.find(({ kind }) => kind === 'operand')?.text ?? ''
  const isUrl = storeOfOperand(first) || (verb.name() === 'serve' && first === MEMORY)
  if (isUrl || words.some(({ text, kind }) => kind === 'option' && ALWAYS_OPTIONS.includes(text))) return words
  if (url) return [{ text: url, kind: 'operand' }, ...words]
  if (words.filter(({ kind }) => kind !== 'option').length >= verb.registeredArguments.length) return words
  return verb.error('error: the URL of the store is missing. Write it after the subcommand, or set MILLRACE_URL')
}

/**
 * Exits with an error if an argument is empty. An unset shell variable expands to an empty word, which as a filter
 * would select everything.
 */
export function refuseEmpty(verb: Command): void {
  const isEmpty = (name: string, value: unknown) =>
    (name === '--error' || name === '--contains' ? String(value).trim() : value) === ''
  const given = [
    ...verb.registeredArguments.map((operand, at) => [`<${operand.name()}>`, verb.args[at]] as const),
    ...verb.options.map((option) => [`--${option.name()}`, verb.getOptionValue(option.attributeName())] as const),
  ]
  for (const [name, value] of given)
    if (isEmpty(name, value)) verb.error(`error: ${name} is empty. Is a shell variable not set?`)
}

/**
 * Warns if an option that takes one value is given different values, as in `--key a --key b`, where commander keeps
 * only `b`. It is not an error, because a script may override the flags of an alias that way. `words` must come from
 * `sorted`.
 */
export function warnOfRepeats(verb: Command, words: readonly string[]): void {
  const options = words.slice(0, words.indexOf('--'))
  for (const option of verb.options) {
    const prefix = `${option.long}=`
    const values = options.filter((word) => word.startsWith(prefix)).map((word) => word.slice(prefix.length))
    const keepsAll = option.long === '--header' || Array.isArray(verb.getOptionValue(option.attributeName()))
    if (keepsAll || new Set(values).size < 2) continue
    const last = shellWord(values.at(-1) as string)
    process.stderr.write(`millrace: ${option.long} takes one value, so only the last counts: ${last}\n`)
  }
}

/**
 * Removes possible secrets from an error message of commander, which quotes the user's words verbatim. It omits the
 * value of an unknown option, and surplus arguments.
 */
export function safeError(text: string, words: readonly string[]): string {
  const values = words.flatMap((word) => [word, word.slice(word.indexOf('=') + 1)])
  const shown = (word: string) => escaped(withoutSecrets(word.replace(/^(-[^=]*=|-\w(?=.)).*/s, '$1…')))
  const brief = text.replace(/^(error: too many arguments.*? got \d+): .*/s, '$1.\n')
  return values.reduce((all, word) => all.replaceAll(`'${word}'`, () => `'${shown(word)}'`), brief)
}

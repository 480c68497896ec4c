/**
 * Reads the verbs, arguments and flags of the command from its parser.
 */
import { Command } from 'commander'
import { runCommand } from '../../../src/cli/program.js'
import type { Surface } from './entries.js'

export async function readCommand(): Promise<Surface> {
  const surface: Surface = new Map()
  const { parseAsync } = Command.prototype
  Command.prototype.parseAsync = async function () {
    addCommand(surface, 'command:millrace', this)
    return this
  }
  await runCommand([]).finally(() => Object.assign(Command.prototype, { parseAsync }))
  return surface
}

function addCommand(surface: Surface, path: string, command: Command): void {
  const add = (step: string, isOptional: boolean, types: readonly string[]) =>
    surface.set(path + step, { isOptional, direction: 'in', types })
  add('', true, ['verb'])
  for (const [index, { required, argChoices }] of command.registeredArguments.entries())
    add(`(${index})`, !required, argChoices ?? ['text'])
  for (const option of command.options)
    for (const flag of [option.long, option.short].filter(Boolean))
      add(`.${flag}`, !option.mandatory, option.argChoices ?? [option.required ? 'text' : 'switch'])
  for (const verb of command.commands)
    for (const name of [verb.name(), ...verb.aliases()]) addCommand(surface, `${path}.${name}`, verb)
}

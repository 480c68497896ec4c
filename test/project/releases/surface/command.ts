/**
 * Reads the verbs, arguments and flags of the command from its parser.
 */
import type { Command } from 'commander'
import { programFor } from '../../../../src/cli/program.ts'
import type { Surface } from '../../../support/releases/surface/entries.ts'

export function readCommand(): Surface {
  const surface: Surface = new Map()
  addCommand(surface, 'command:millrace', programFor([]))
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

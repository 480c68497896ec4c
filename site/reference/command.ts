/** The command, from the `--help` of each subcommand. */
import type { Command } from 'commander'
import { programFor } from '../../src/cli/program.ts'
import { blocks, fence, heading, type ReferencePage } from '../page.ts'

/** So many characters fit into a block of code on the site. */
const WIDTH = 80

export function commandPage(): ReferencePage {
  const program = programFor([])
  const verbs = verbsOf(program, program.name())
  const sections = verbs.map(({ name, anchor, verb }) => blocks(heading(2, name, anchor), helpOf(verb)))
  return { path: 'reference/command.md', text: blocks('# Command', helpOf(program), ...sections), names: verbs }
}

function verbsOf(parent: Command, words: string): { name: string; anchor: string; verb: Command }[] {
  return parent.commands.flatMap((verb) => {
    const name = `${words} ${verb.name()}`
    return [{ name, anchor: name.replaceAll(' ', '-'), verb }, ...verbsOf(verb, name)]
  })
}

/** `helpInformation()` would omit the text of `addHelpText()`. */
function helpOf(verb: Command): string {
  const parts: string[] = []
  verb.configureOutput({ writeOut: (part) => parts.push(part), getOutHelpWidth: () => WIDTH }).outputHelp()
  return fence('text', parts.join(''))
}

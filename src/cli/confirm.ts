/** The confirmation prompt that CLI subcommands show before a destructive change. */

/**
 * Asks the user to confirm `action`. Throws if there is no terminal, so that a script cannot change a store by mistake.
 */
export async function isConfirmed(action: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new Error(`nothing was changed, because there is no terminal for a confirmation. Add --yes to ${action}`)
  }
  process.stderr.write(`${action}? [y/N] `)
  for await (const line of process.stdin) return /^y(es)?$/i.test(String(line).trim())
  return false
}

/** Asks for confirmation unless `--yes` was given. If the user declines, it sets the exit code to 1. */
export async function mayGoOn(action: string, { yes }: { readonly yes?: true }): Promise<boolean> {
  if (yes || (await isConfirmed(action))) return true
  process.exitCode = 1
  return false
}

/** Asks the user at the terminal. Throws where there is none, so that no script changes a store by mistake. */
export async function isConfirmed(action: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new Error(`nothing was changed, because there is no terminal for a confirmation. Add --yes to ${action}`)
  }
  process.stderr.write(`${action}? [y/N] `)
  for await (const line of process.stdin) return /^y(es)?$/i.test(String(line).trim())
  return false
}

/** Asks unless the command has `--yes`. A no sets the exit code. */
export async function mayGoOn(action: string, { yes }: { readonly yes?: true }): Promise<boolean> {
  if (yes || (await isConfirmed(action))) return true
  process.exitCode = 1
  return false
}

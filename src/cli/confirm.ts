/** Asks the user at the terminal. Throws where there is none, so that no script changes a store by mistake. */
export async function isConfirmed(action: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new Error(`nothing was changed, because there is no terminal to ask at. Add --yes to ${action}`)
  }
  process.stderr.write(`${action}? [y/N] `)
  for await (const line of process.stdin) return /^y(es)?$/i.test(String(line).trim())
  return false
}

/** The expected output, from the foot of an example. */
export function expectation(text: string): string {
  const foot = text.slice(text.indexOf('// Prints:\n') + '// Prints:\n'.length)
  return foot.replaceAll(/^\/\/ ?/gm, '')
}

/**
 * The samples of the last release that today's code breaks on purpose. Each release begins with an empty list.
 *
 * An exception has a name from `samples.long.test.ts`, a part of the break that the test prints, and words of its upgrade step in
 * the changelog.
 */
export const EXCEPTIONS: readonly (readonly [samples: string, part: string, step: string])[] = []

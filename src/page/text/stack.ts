/**
 * Filters a stack trace down to the frames of the user's code, for the `Stack` component. It drops the frames of
 * Millrace, RxJS and the runtime.
 */

/**
 * Matches frames of Millrace and RxJS. The build folder `dist/joined` identifies a linked checkout of Millrace outside
 * `node_modules`.
 */
const OF_LIBRARY = /[\\/](?:node_modules[\\/](?:millrace|rxjs)|dist[\\/](?:commonjs[\\/])?joined)[\\/]/
/** Matches frames of the runtime, including built-in functions such as `Promise.all`, which have no file. */
const OF_RUNTIME = /[( ](?:node|ext):|\((?:<anonymous>|native|index \d+)\)$/

export function ownFramesOf(stack: string): string[] {
  return stack.split('\n').filter((frame) => !OF_LIBRARY.test(frame) && !OF_RUNTIME.test(frame))
}

/** Tells the frames of a user's code from the frames that are the same in each stack. */

/** The folder `joined` also shows a linked checkout of Millrace, which lies outside `node_modules`. */
const OF_LIBRARY = /[\\/](?:node_modules[\\/](?:millrace|rxjs)|dist[\\/](?:commonjs[\\/])?joined)[\\/]/
/** A built-in function such as `Promise.all` has no file. */
const OF_RUNTIME = /[( ](?:node|ext):|\((?:<anonymous>|native|index \d+)\)$/

export function ownFramesOf(stack: string): string[] {
  return stack.split('\n').filter((frame) => !OF_LIBRARY.test(frame) && !OF_RUNTIME.test(frame))
}

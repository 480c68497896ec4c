/**
 * Kills the process of `millrace copy` when it has copied more than so many messages: `node --import='kill-copy.mjs?after=100'`.
 *
 * The process kills itself, because on a busy machine a signal from the test could come after the copy has ended.
 */
const after = Number(new URL(import.meta.url).searchParams.get('after'))
const write = process.stderr.write.bind(process.stderr)

process.stderr.write = (text, ...others) => {
  const [, done = '0'] = /(\d+) of \d+ messages copied/.exec(text) ?? []
  // A turn later, the next request is on the way.
  if (Number(done) > after) setImmediate(() => process.kill(process.pid, 'SIGKILL'))
  return write(text, ...others)
}

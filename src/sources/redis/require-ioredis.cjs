/**
 * CommonJS, because bundlers follow its `require`. The `try` lets them build without the package.
 *
 * @type {(fail: (cause: unknown) => never) => typeof import('ioredis')}
 */
module.exports = (fail) => {
  try {
    return require('ioredis')
  } catch (cause) {
    return fail(cause)
  }
}

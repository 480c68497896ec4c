/**
 * CommonJS, because bundlers follow its `require`. The `try` lets them build without the package.
 *
 * @type {(fail: (cause: unknown) => never) => typeof import('pg')}
 */
module.exports = (fail) => {
  try {
    return require('pg')
  } catch (cause) {
    return fail(cause)
  }
}

/**
 * Loads the optional package `etcd3` for `target.ts`. This file is CommonJS so that bundlers follow the `require`. The
 * `try` lets them build even if the package is not installed.
 *
 * @type {(fail: (cause: unknown) => never) => typeof import('etcd3')}
 */
module.exports = (fail) => {
  try {
    return require('etcd3')
  } catch (cause) {
    return fail(cause)
  }
}

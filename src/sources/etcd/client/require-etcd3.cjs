/**
 * CommonJS, because bundlers follow its `require`. The `try` lets them build without the package.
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

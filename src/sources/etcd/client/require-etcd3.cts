/** CommonJS, because bundlers follow its `require`. The `try` lets them build without the package. */
export = (fail: (cause: unknown) => never): typeof import('etcd3') => {
  try {
    return require('etcd3')
  } catch (cause) {
    return fail(cause)
  }
}

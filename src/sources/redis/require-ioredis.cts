/** CommonJS, because bundlers follow its `require`. The `try` lets them build without the package. */
export = (fail: (cause: unknown) => never): typeof import('ioredis') => {
  try {
    return require('ioredis')
  } catch (cause) {
    return fail(cause)
  }
}

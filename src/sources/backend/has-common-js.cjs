/**
 * Returns whether CommonJS code has `__dirname` and can `require` Node's built-in modules. In an ES module bundle,
 * either may be missing. `client-package.ts` uses this to decide whether to provide them as globals.
 *
 * @type {() => boolean}
 */
module.exports = () => {
  try {
    return typeof __dirname === 'string' && require('node:path') !== undefined
  } catch {
    return false
  }
}

/**
 * Whether a CommonJS file has its `__dirname`, and a `require` for Node's modules. In a bundle that is an ES module it may lack both.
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

/**
 * CommonJS, because bundlers follow its `require`.
 *
 * @type {() => typeof import('prom-client')}
 */
module.exports = () => require('prom-client')

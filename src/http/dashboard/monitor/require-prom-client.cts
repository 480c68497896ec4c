/** CommonJS, because bundlers follow its `require`. */
export = (): typeof import('prom-client') => require('prom-client')

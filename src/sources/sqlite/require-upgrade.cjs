/**
 * CommonJS, because a file opens synchronously, and the code for old formats shall load only for an old file.
 *
 * @type {() => typeof import('../../upgrade/sqlite/tables.ts')}
 */
module.exports = () => require('../../upgrade/sqlite/tables.ts')

/**
 * Lazily loads the code that upgrades old SQLite formats, which `schema.ts` only needs for an old file. This file is
 * CommonJS because a database is opened synchronously, which rules out `import()`.
 *
 * @type {() => typeof import('../../upgrade/sqlite/tables.ts')}
 */
module.exports = () => require('../../upgrade/sqlite/tables.ts')

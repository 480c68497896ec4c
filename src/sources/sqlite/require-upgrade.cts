/** CommonJS, because a file opens synchronously, and the code for old formats shall load only for an old file. */
export = (): typeof import('../../upgrade/sqlite/tables.js') => require('../../upgrade/sqlite/tables.js')

/**
 * Once a process has loaded `node:sqlite`, `sqliteBackend(path)` refuses a file that the test holds itself. Test files share a worker, so
 * that would depend on their order. This file loads the module first, and hides it.
 */
process.getBuiltinModule('node:sqlite')
const loaded: string[] = Reflect.get(process, 'moduleLoadList')
const index = loaded.indexOf('NativeModule sqlite')
if (index >= 0) loaded.splice(index, 1)

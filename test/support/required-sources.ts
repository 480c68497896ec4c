import type { Plugin } from 'vitest/config'

/** Node cannot `require` TypeScript, so the tests import that module. `test/project/package/upgrade.long.test.ts` runs the real loader. */
export const requiredSources: Plugin = {
  name: 'required-sources',
  load: (id) =>
    id.endsWith('/require-upgrade.cjs')
      ? "import * as tables from '../../upgrade/sqlite/tables.js'\nexport default () => tables"
      : undefined,
}

import type { Plugin } from 'vitest/config'

/** A `require` would bypass Vitest's loader and get a second copy of the library, so the tests import that module. `test/project/package/upgrade.long.test.ts` runs the real loader. */
export const requiredSources: Plugin = {
  name: 'required-sources',
  load: (id) =>
    id.endsWith('/require-upgrade.cjs')
      ? "import * as tables from '../../upgrade/sqlite/tables.ts'\nexport default () => tables"
      : undefined,
}

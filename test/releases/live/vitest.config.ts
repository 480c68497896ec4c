/** `npm run test:releases`: the tests that run the code of earlier releases. They need the history of the repository. */
import { defineConfig } from 'vitest/config'
import { requiredSources } from '../../support/required-sources.js'

export default defineConfig({
  plugins: [requiredSources],
  oxc: { include: /\.[cm]?ts$/ },
  resolve: { tsconfigPaths: true },
  test: {
    include: ['test/releases/live/*.live.ts'],
    globalSetup: ['test/support/temporary-folder.ts', 'test/releases/live/releases.ts'],
    reporters: ['verbose'],
    testTimeout: 300_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 120_000 } },
  },
})

import type { TestProject } from 'vitest/node'
import { NEWEST, TODAY } from '../../../support/releases/versions.ts'
import { buildReleases } from './releases.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** The folder that has a folder for each release, with its `bundle`. It goes with the run. */
    releases: string
  }
}

export async function setup(project: TestProject): Promise<void> {
  project.provide('releases', (await buildReleases([NEWEST, TODAY])).folder)
}

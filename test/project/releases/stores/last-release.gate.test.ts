import { NEWEST } from '../../../support/releases/versions.ts'
import { testUnfinishedWork } from './unfinished-work.ts'

await testUnfinishedWork((release) => release === NEWEST)

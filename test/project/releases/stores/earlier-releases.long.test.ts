import { NEWEST } from '../../../support/releases/versions.js'
import { testUnfinishedWork } from './unfinished-work.js'

await testUnfinishedWork((release) => release !== NEWEST)

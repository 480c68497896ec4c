import { describe } from 'vitest'
import { testSetUps, VERSIONS } from './rxjs-set-ups.ts'

describe.each(VERSIONS.slice(0, -1))('with RxJS %s', testSetUps)

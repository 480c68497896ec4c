import { describe } from 'vitest'
import { testSetUps, VERSIONS } from './rxjs-set-ups.js'

describe.each(VERSIONS.slice(0, -1))('with RxJS %s', testSetUps)

import { memoryBackend } from 'millrace/memory'
import { conformance } from 'millrace/testing'
import { ALL, sharing } from '../support/share.js'

conformance({ name: 'memory', backend: () => memoryBackend(), ...sharing(ALL) })

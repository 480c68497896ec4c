import { it } from 'vitest'
import { register } from './tests.js'

register(it)

import { it } from 'vitest'
import { register } from './tests.ts'

register(it)

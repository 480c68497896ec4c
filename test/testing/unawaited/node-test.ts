import { it } from 'node:test'
import { register } from './tests.ts'

register(it)

import { it } from 'node:test'
import { register } from './tests.js'

register(it)

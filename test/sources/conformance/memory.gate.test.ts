import { memoryConformance, OF_SIZE } from './memory.js'

memoryConformance(OF_SIZE)

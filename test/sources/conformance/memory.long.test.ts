import { memoryConformance, OF_SIZE } from './memory.ts'

memoryConformance(OF_SIZE)

import { memoryConformance, OF_SIZE } from './memory.ts'

memoryConformance((scenario) => !OF_SIZE(scenario))

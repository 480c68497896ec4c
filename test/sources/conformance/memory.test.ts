import { memoryConformance, OF_SIZE } from './memory.js'

memoryConformance((scenario) => !OF_SIZE(scenario))

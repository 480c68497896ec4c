import { testRabbitMq } from './rabbit-mq.system.js'
import { rabbitRig } from './rigs/rabbit.js'

await testRabbitMq(rabbitRig, 3)

import { rabbitRig } from '../support/broker/rigs/rabbit.js'
import { testRabbitMq } from './rabbit-mq.system.js'

await testRabbitMq(rabbitRig, 3)

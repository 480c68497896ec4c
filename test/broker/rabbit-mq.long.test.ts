import { rabbitRig } from '../support/broker/rigs/rabbit.js'
import { testRabbitMq } from './rabbit-mq.real-time.js'

await testRabbitMq(rabbitRig, 3)

import { rabbitRig } from '../support/broker/rigs/rabbit.ts'
import { testRabbitMq } from './rabbit-mq.real-time.ts'

await testRabbitMq(rabbitRig, 3)

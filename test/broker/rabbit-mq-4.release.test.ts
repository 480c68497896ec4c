import { it } from 'vitest'
import { isMissing, RABBITMQ_4 } from '../../scripts/programs.js'
import { rabbit4Rig } from '../support/broker/rigs/rabbit.ts'
import { testRabbitMq } from './rabbit-mq.real-time.ts'

if (isMissing(RABBITMQ_4)) it.skip('RabbitMQ 4 is not installed', () => {})
else await testRabbitMq(rabbit4Rig, 4)

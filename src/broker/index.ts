/**
 * Sources on brokers that Millrace does not own.
 *
 *   broker.ts      the four functions of an adapter
 *   source.ts      makes a source of an adapter
 *   driver.ts      answers the calls of the engine with those functions
 *   answers.ts     checks the messages and the errors of an adapter
 *   sqs.ts, jet-stream.ts, rabbit-mq.ts   the adapters
 *
 * @packageDocumentation
 */
export type { Broker, BrokerMessage, DeliveryLimit, ReceiveTerms } from './broker.js'
export { type JetStreamOptions, jetStream, type NatsClient } from './jet-stream.js'
export { type RabbitMqClient, type RabbitMqOptions, rabbitMq } from './rabbit-mq.js'
export { type BrokerSourceOptions, brokerSource } from './source.js'
export { type SqsClient, sqs } from './sqs.js'

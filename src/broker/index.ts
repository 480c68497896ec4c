/**
 * Sources on brokers that Millrace does not own.
 *
 *   broker.ts      the four functions of an adapter
 *   source.ts      makes a source of an adapter
 *   driver.ts      answers the calls of the engine with those functions
 *   receiver.ts    gets the messages for a claim. Each is an `arrival.ts` until the broker has its settlement
 *   shelf.ts       keeps a message claimed while it only waits, within the bounds of `load.ts`
 *   keys.ts        finds the key of a message, and keeps the cooldowns of the keys
 *   ordered-stop.ts   releases the messages of a stop, oldest first
 *   limits.ts      heeds the broker's own limit of deliveries, or refuses it
 *   answers.ts     checks the messages and the errors of an adapter
 *   sqs/, jet-stream/, rabbit-mq/   the adapters
 *   pull/          for SQS and JetStream: owns the messages that a request brings, until the driver takes them
 *
 * @packageDocumentation
 */
export type { Broker, BrokerMessage, DeliveryLimit, ReceiveTerms } from './broker.ts'
export type { NatsClient } from './jet-stream/client.ts'
export { type JetStreamOptions, jetStream } from './jet-stream/jet-stream.ts'
export type { RabbitMqClient } from './rabbit-mq/client.ts'
export { type RabbitMqOptions, rabbitMq } from './rabbit-mq/rabbit-mq.ts'
export { type BrokerSourceOptions, brokerSource } from './source.ts'
export type { SqsClient } from './sqs/client.ts'
export { type SqsOptions, sqs } from './sqs/sqs.ts'

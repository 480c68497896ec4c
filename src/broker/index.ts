/**
 * `millrace/broker`: lets a pipeline consume from an external message broker, such as SQS, RabbitMQ or NATS JetStream.
 * Pass an adapter to `brokerSource`, and use the result like `queue.source()`.
 *
 *   broker.ts         the interface that an adapter implements
 *   source.ts         turns an adapter into a source
 *   driver.ts         implements the engine's driver calls with an adapter
 *   receiver.ts       gets the messages for each claim. `arrival.ts` tracks each one until it is settled
 *   shelf.ts          keeps waiting messages claimed in memory, within the limits of `load.ts`
 *   keys.ts           computes the key of a message, and tracks the cooldowns of keys
 *   ordered-stop.ts   releases messages oldest first during a shutdown
 *   limits.ts         respects the broker's own delivery limit, or refuses to run with it
 *   answers.ts        validates the messages and errors from an adapter
 *   sqs/, jet-stream/, rabbit-mq/   the built-in adapters
 *   pull/             shared by SQS and JetStream: buffers received messages until the driver takes them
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

/** JavaScript, so that the compiler passes where these packages are not installed. Where they are, it checks their types. */
import { SQS } from '@aws-sdk/client-sqs'
import { jetstream, jetstreamManager } from '@nats-io/jetstream'
import { connect as connectNats, headers as natsHeaders } from '@nats-io/transport-node'
import { connect as connectAmqp } from 'amqplib'
import { Consumer as SqsConsumer } from 'sqs-consumer'

export const clients = { SQS, SqsConsumer, connectAmqp, connectNats, natsHeaders, jetstream, jetstreamManager }

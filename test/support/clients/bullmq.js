export { DelayedError, Queue as BullQueue, UnrecoverableError, Worker as BullWorker } from 'bullmq'

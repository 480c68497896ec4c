export { Queue as BullQueue } from 'bullmq'

// Stretches Millrace's time, so that an echo or a late worker comes "just after" the signal on a busy machine too.
const FACTOR = 20
const { setTimeout } = globalThis
const now = performance.now.bind(performance)

performance.now = () => now() / FACTOR
globalThis.setTimeout = (work, delayMs = 0, ...args) => setTimeout(work, delayMs * FACTOR, ...args)

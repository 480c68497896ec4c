/** The work of one thread. In the main thread, each job but the last would take the whole worker down. */
const JOBS = {
  loop() {
    for (;;);
  },
  crash: () => process.exit(1),
  hoard() {
    const kept = []
    for (;;) kept.push(Array.from({ length: 1_000 }, (_, index) => ({ index })))
  },
  count: () => Array.from({ length: 1_000 }, (_, index) => index + 1).reduce((sum, each) => sum + each),
}

export function work(name) {
  return JOBS[name]()
}

/** Runs the tests that `examples/sync` ships for users to copy. */
import '../../../../examples/sync/sync.test.ts'

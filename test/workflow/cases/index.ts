import { again } from './again.ts'
import { closures } from './closures.ts'
import { deploys } from './deploys.ts'
import { errors } from './errors.ts'
import { failedInputs } from './failed-inputs.ts'
import { jobs } from './jobs.ts'
import { keepOpen } from './keep-open.ts'
import { keys } from './keys.ts'
import { operating } from './operating.ts'
import { parents } from './parents.ts'
import { retries } from './retries.ts'
import { steps } from './steps.ts'
import { stopping } from './stopping.ts'
import { streams } from './streams.ts'
import { turns } from './turns.ts'
import { values } from './values.ts'
import { workers } from './workers.ts'

/** The rules of workflows. They hold on each backend, in real and in virtual time. */
export const CASES = Object.entries({
  ...steps,
  ...stopping,
  ...deploys,
  ...values,
  ...closures,
  ...workers,
  ...errors,
  ...retries,
  ...jobs,
  ...streams,
  ...turns,
  ...parents,
  ...again,
  ...keepOpen,
  ...keys,
  ...failedInputs,
  ...operating,
})

import { again } from './again.js'
import { closures } from './closures.js'
import { deploys } from './deploys.js'
import { errors } from './errors.js'
import { jobs } from './jobs.js'
import { operating } from './operating.js'
import { parents } from './parents.js'
import { retries } from './retries.js'
import { steps } from './steps.js'
import { stopping } from './stopping.js'
import { streams } from './streams.js'
import { turns } from './turns.js'
import { values } from './values.js'
import { workers } from './workers.js'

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
  ...operating,
})

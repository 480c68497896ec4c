/** The samples of the README, on the Node that runs the tests. */
import { playsReadme } from './readme-samples.real-time.ts'

await playsReadme(process.execPath)

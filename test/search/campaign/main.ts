/** `npm run campaign` runs `command.ts` on the sources. */
import '../../../scripts/from-sources.ts'

await import('./command.ts')

/** The commits of the releases, by what they can store. The table of the changelog gives their versions. */
export const OLDEST = '6f59bc4'
/** The releases that have today's formats. */
export const SAME_FORMAT = ['57a0385', '3bc13bf', '55cebfad', '137cf761']
/** The releases that have closures, a history of messages, and PostgreSQL. */
export const WITH_CLOSURES = SAME_FORMAT.slice(2)
/** The releases that have turns of runs, cursors, bounds, and one wake-up for each message. */
export const WITH_TURNS = SAME_FORMAT.slice(3)
export const WITHOUT_TURNS = SAME_FORMAT.slice(0, 3)
export const NEWEST = SAME_FORMAT.at(-1) as string
export const TODAY = 'today'

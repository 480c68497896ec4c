/**
 * Names that earlier releases of `millrace/testing` exported. Only `index.ts` imports this file.
 */
import { type MarbleHelpers, marbles } from './marbles.js'

/** @deprecated Write `marbles`. */
export const asyncMarbles: typeof marbles = marbles

/** @deprecated Write `MarbleHelpers`. */
export type AsyncMarbleHelpers = MarbleHelpers

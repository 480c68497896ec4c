/**
 * Provides the server's `GET /about` response to all components, so that they can hide the features that the server
 * would refuse because of its `readOnly` or `hidePayloads` option.
 */

import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { About } from '../../http/dashboard/answers.ts'

export const AboutContext = createContext<About>({ version: '', store: '', isReadOnly: true, hidesPayloads: true })

/** Returns the server's version, its kind of store, and whether it is read-only or hides payloads. */
export function useAbout(): About {
  return useContext(AboutContext)
}

import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { About } from '../../http/dashboard/answers.ts'

export const AboutContext = createContext<About>({ version: '', store: '', isReadOnly: true, hidesPayloads: true })

/** Says what the server allows. */
export function useAbout(): About {
  return useContext(AboutContext)
}

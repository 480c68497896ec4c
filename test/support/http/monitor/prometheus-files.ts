/** The files of the folder `prometheus`. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

export const pathOf = (path: string) => fileURLToPath(new URL(`../../../../${path}`, import.meta.url))
export const textOf = (path: string) => readFileSync(pathOf(path), 'utf8')
export const namesIn = (text: string, pattern: RegExp) => [...new Set(text.match(pattern))].sort()
export const [ALERTS, SCALING] = ['prometheus/alerts.yml', 'prometheus/scaling.yml']
export const SUCCESS = 'prometheus/success.yml'

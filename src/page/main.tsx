/**
 * The dashboard in the browser. Each folder uses only those below it, except that dialogs are made of parts:
 *
 *   shell/     the top bar, the form for the key, and the view for each address. Read app.tsx first
 *   views/     one folder for each kind of thing: queues, messages, workflows, schedules
 *   parts/     the pieces that views share: findings, tables, charts, states. They open dialogs
 *   dialogs/   the questions before a change
 *   state/     requests, polling, the address, the key, and the changes themselves
 *   text/      pure functions: addresses, numbers, sentences
 *   styles/    read tokens.css first
 */
import { render } from 'preact'
import { App } from './shell/app.tsx'

render(<App />, document.body)

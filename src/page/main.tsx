/**
 * The entry point of the dashboard's web UI, a Preact app that `http/dashboard/page-files.ts` bundles. Each folder
 * imports only those below it, except that dialogs also use `parts`:
 *
 *   shell/     the top bar, the login form and the router. Read app.tsx first
 *   views/     the pages for queues, messages, dead letters, workflows and schedules
 *   parts/     shared components: findings, tables, charts, loading states
 *   dialogs/   confirmation and input dialogs
 *   state/     requests, polling, navigation, the access key and the write actions
 *   text/      pure functions that format URLs, numbers and sentences
 *   styles/    the CSS. Read tokens.css first
 */
import { render } from 'preact'
import { App } from './shell/app.tsx'

render(<App />, document.body)

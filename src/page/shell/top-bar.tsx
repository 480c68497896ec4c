/**
 * The dashboard's top bar: navigation, the kind of store, the switch for live updates, the theme and logout. `app.tsx`
 * renders it.
 */

import type { About } from '../../http/dashboard/answers.ts'
import { confirmForgetKey } from '../dialogs/confirm.tsx'
import { IconButton } from '../parts/controls.tsx'
import { Icon } from '../parts/icon.tsx'
import { isPaused, outages, pausedAt, staleAnswers, togglePause } from '../state/live.ts'
import { key } from '../state/navigation.ts'
import { isDark, toggleTheme } from '../state/theme.ts'
import { links } from '../text/address.ts'
import { timeOfDay } from '../text/format.ts'

const SECTIONS = {
  queues: ['Overview', links.queues()],
  dead: ['Dead letters', links.deadQueues()],
  workflows: ['Workflows', links.workflows()],
  schedules: ['Schedules', links.schedules()],
} as const
const STORES: Readonly<Record<string, string>> = {
  sqlite: 'SQLite',
  postgres: 'PostgreSQL',
  redis: 'Redis',
  memory: 'Memory',
}
const LOGO = new URL('icon.svg', import.meta.url).href

export type Section = keyof typeof SECTIONS

/** Renders the top bar. Until `about` has loaded, it shows only the logo and the theme switch. */
export function TopBar({ section, about }: { section: Section | undefined; about: About | undefined }) {
  const [theme, icon] = isDark.value ? (['light', 'sun'] as const) : (['dark', 'moon'] as const)
  const hasKey = key.value !== ''
  return (
    <header class="top-bar">
      <a class="brand" href={links.queues()} title={about && `Millrace ${about.version}`}>
        <img src={LOGO} alt="" width="24" height="24" />
        Millrace
      </a>
      {about && (
        <nav aria-label="Sections">
          {Object.entries(SECTIONS).map(([name, [title, href]]) => (
            <a key={name} href={href} aria-current={name === section ? 'page' : undefined}>
              {title}
            </a>
          ))}
        </nav>
      )}
      <div class="top-tools">
        {about && <Store {...about} />}
        {about && <LiveSwitch />}
        <IconButton icon={icon} label={`Switch to the ${theme} theme`} onClick={toggleTheme} />
        {about && hasKey && <IconButton icon="leave" label="Forget the key" onClick={confirmForgetKey} />}
      </div>
    </header>
  )
}

function Store({ store, isReadOnly }: About) {
  return (
    <>
      {isReadOnly && <span class="badge idle">Read-only</span>}
      <span class="store">
        <Icon name="store" />
        {STORES[store] ?? store}
      </span>
    </>
  )
}

function LiveSwitch() {
  const paused = isPaused.value
  const at = pausedAt.value
  const [tone, word] =
    outages.value > 0 ? ['alarm', 'Offline'] : staleAnswers.value > 0 ? ['warning', 'Out of date'] : ['good', 'Live']
  const action = paused ? 'Resume live updates' : 'Pause live updates'
  return (
    <button type="button" class={`button live ${paused ? 'warning' : tone}`} title={action} onClick={togglePause}>
      <i />
      <span>
        {paused ? 'Paused' : word}
        {paused && <span class="wide-only"> at {timeOfDay(at)}</span>}
        <span class="unseen">: {action}</span>
      </span>
      <Icon name={paused ? 'play' : 'pause'} />
    </button>
  )
}

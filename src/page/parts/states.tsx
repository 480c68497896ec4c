/**
 * Components for a view that has no fresh data to show: loading, empty, not found, access denied, and server or store
 * down.
 */
import type { ComponentChildren } from 'preact'
import type { RequestError } from '../state/api.ts'
import { readAgain } from '../state/live.ts'
import { address, forgetKey, key } from '../state/navigation.ts'
import type { Answer } from '../state/use-answer.ts'
import { links } from '../text/address.ts'
import { sentence, timeOfDay } from '../text/format.ts'
import type { Tone } from '../text/labels.ts'
import { Button, LinkButton } from './controls.tsx'
import { Icon, type IconName } from './icon.tsx'
import { Text } from './text.tsx'

interface EmptyProps {
  icon: IconName
  tone?: Tone
  title: string
  action?: ComponentChildren
  children?: ComponentChildren
}

export function Empty({ icon, tone = 'idle', title, action, children }: EmptyProps) {
  return (
    <div class="empty">
      <span class={`empty-icon ${tone}`}>
        <Icon name={icon} />
      </span>
      <p class="empty-title">{title}</p>
      {children && <p>{children}</p>}
      {action}
    </div>
  )
}

interface NoneFoundProps extends EmptyProps {
  /** If the search was incomplete, a sentence that says what was not read. */
  gap: string | false | undefined
}

/** The empty state of a list. If the view has not read everything, it says "None found so far" and what it left out. */
export function NoneFound({ gap, ...whole }: NoneFoundProps) {
  if (!gap) return <Empty {...whole} />
  return (
    <Empty icon="search" title="None found so far" action={whole.action}>
      <Text>{gap}</Text>
    </Empty>
  )
}

interface LoadedProps<T> {
  answer: Answer<T>
  /**
   * Set this if the data fills only one card of a view. During an outage, the card then only notes that its data is
   * old, because the surrounding view reports the outage.
   */
  isPart?: boolean
  children: (data: T, steady: T) => ComponentChildren
}

/**
 * Renders a request's data, or a loading or error state. During an outage it keeps showing the last data, marked as
 * old.
 */
export function Loaded<T>({ answer: { data, steady, at, error, isStale }, isPart, children }: LoadedProps<T>) {
  if (data === undefined) {
    return <div class={isPart ? undefined : 'card'}>{error ? <Problem error={error} /> : <Loading />}</div>
  }
  return (
    <>
      {error && <OldData error={error} at={at ?? 0} isPart={isPart === true} />}
      {isStale && !error && <Stale at={at ?? 0} />}
      <div key="data" class={`${isPart ? 'part' : 'stack'} ${error ? 'old' : ''}`}>
        {children(data, steady ?? data)}
      </div>
    </>
  )
}

function Loading() {
  return (
    <div class="loading" role="status">
      <span class="unseen">Loading…</span>
      <i />
      <i />
      <i />
    </div>
  )
}

function Stale({ at }: { at: number }) {
  return (
    <p class="card-note stale" role="status">
      Out of date: the store has changed since {timeOfDay(at)}. This view is expensive to load, so it refreshes less
      often.
    </p>
  )
}

function OldData({ error, at, isPart }: { error: RequestError; at: number; isPart: boolean }) {
  if (isPart) return <p class="card-note">This list is old: it is from {timeOfDay(at)}.</p>
  return (
    <div class="callout alarm" role="alert">
      <Icon name="alarm" />
      <div>
        <p class="sentence">
          {titleOf(error)}. The numbers below are old: they are from {timeOfDay(at)}.
        </p>
        <p class="remedy">
          <Text>{sentence(error.message)}</Text>
        </p>
      </div>
      <TryAgain />
    </div>
  )
}

export function Problem({ error }: { error: RequestError }) {
  const { icon, action } = wayOn(error)
  return (
    <div role="alert">
      <Empty icon={icon} tone={error.isOutage ? 'alarm' : 'idle'} title={titleOf(error)} action={action}>
        <Text>{sentence(error.message)}</Text>
      </Empty>
    </div>
  )
}

function wayOn({ isOutage, isRefusal }: RequestError): { icon: IconName; action: ComponentChildren } {
  if (isOutage) return { icon: 'store', action: <TryAgain /> }
  if (isRefusal && key.value) return { icon: 'lock', action: <Button onClick={forgetKey}>Use another key</Button> }
  const [title, href] = wayUp(address.value.path)
  return { icon: isRefusal ? 'lock' : 'search', action: <LinkButton href={href}>{title}</LinkButton> }
}

function wayUp([section, name = '', ...rest]: readonly string[]): [title: string, href: string] {
  if (section !== 'workflows' || name === '') return ['Show all queues', links.queues()]
  return rest.length > 0 ? ['Show its workflow', links.workflow(name)] : ['Show all workflows', links.workflows()]
}

function TryAgain() {
  return (
    <Button icon="retry" onClick={readAgain}>
      Try again
    </Button>
  )
}

function titleOf({ status, isRefusal }: RequestError): string {
  if (isRefusal) return 'You may not see this'
  if (status === 404) return 'Not found'
  if (status === 429) return 'The server is busy'
  if (status === 503) return 'The store cannot be reached'
  if ([0, 502, 504].includes(status)) return 'The server cannot be reached'
  return status >= 500 ? 'The server has failed' : 'The server has refused the request'
}

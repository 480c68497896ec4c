/**
 * The dialog that acts on all dead letters that match a filter: it requeues them, returns them to their original queue,
 * or purges them. It counts them first, so that the user confirms an exact number. Its phases are:
 *
 *   counting ──▶ counted ──confirm──▶ working ──▶ done, stopped or failed
 *       └──▶ failed
 */
import { useLayoutEffect, useState } from 'preact/hooks'
import type { DeadStep, RoutedSelection } from '../../http/dashboard/answers.ts'
import { Button } from '../parts/controls.tsx'
import { Text } from '../parts/text.tsx'
import { post, type RequestError } from '../state/api.ts'
import { type Counted, changeLetters, countLetters } from '../state/bulk.ts'
import { readAgain } from '../state/live.ts'
import { closeDialog, dialog, notify } from '../state/overlays.ts'
import { urlOf } from '../text/address.ts'
import { count, counted, duration, sentence } from '../text/format.ts'
import type { Label } from '../text/labels.ts'
import { describeStaying } from '../text/letters.ts'
import { queueTitle, quotedInFull } from '../text/names.ts'
import { describeLeft, type Left } from '../text/results.ts'
import { Dialog, type Loss } from './dialog.tsx'
import { GoneHome, Way } from './letter.tsx'

const REQUEUE = {
  route: 'requeue-dead',
  look: 'primary',
  effect: 'Each message restarts with attempt 1. Fix the cause first, or the messages will fail again.',
}
const VERBS = {
  requeue: { ...REQUEUE, name: 'Requeue', doing: 'Requeueing', done: 'Requeued' },
  'send-back': { ...REQUEUE, name: 'Send back', doing: 'Sending back', done: 'Sent back' },
  purge: {
    route: 'purge-dead',
    name: 'Purge',
    doing: 'Purging',
    done: 'Purged',
    look: 'danger',
    effect: 'The store deletes them, with their payloads. This cannot be undone.',
  },
}

const STOP: Loss = ['Stop here? The other letters stay.', 'Continue', 'Stop']

interface Job {
  queue: string
  verb: keyof typeof VERBS
  selection: RoutedSelection
  /** Other queues whose dead letters the view also shows, but which this action does not touch. */
  others?: readonly string[] | undefined
}

type Phase =
  { name: 'counting' } | { name: 'failed'; error: RequestError } | ({ name: 'counted' | 'working' } & Counted)

export function confirmBulk(job: Job): void {
  dialog.value = <BulkDialog {...job} />
}

function useJob({ queue, verb, selection, others }: Job) {
  const [phase, setPhase] = useState<Phase>({ name: 'counting' })
  const [progress, setProgress] = useState(0)
  const [closed] = useState(() => new AbortController())
  const sender = (action: string) => (step: RoutedSelection) => post<DeadStep>(urlOf(['queues', queue, action]), step)

  useLayoutEffect(() => {
    countLetters({ selection, send: sender('count-dead'), signal: closed.signal, onProgress: setProgress }).then(
      (found) => {
        setPhase({ name: 'counted', ...found })
        if (found.total === 0) readAgain()
      },
      (error: RequestError) => setPhase({ name: 'failed', error }),
    )
    return () => closed.abort()
  }, [])

  const start = async (perSecond: number | undefined) => {
    if (phase.name !== 'counted') return
    let changed = 0
    const onProgress = (total: number) => {
      changed = total
      setProgress(total)
    }
    onProgress(0)
    setPhase({ ...phase, name: 'working' })
    const left: Left[number][] = []
    const send = async (step: RoutedSelection) => {
      const answer = await sender(VERBS[verb].route)(step)
      left.push(...(answer.left ?? []))
      return answer
    }
    const create = verb === 'send-back' && phase.isHomeGone && { create: true }
    const bulk = { selection: { ...phase.selection, ...create }, send, signal: closed.signal, onProgress }
    const end = await changeLetters(bulk, phase.total, perSecond).catch((error: RequestError) => error)
    if (!closed.signal.aborted) closeDialog()
    const [text, tone] = describeEnd(VERBS[verb].done, changed, phase.total, end, left)
    notify([`${text} ${describeStaying(others)}`.trimEnd(), tone])
    readAgain()
  }
  return { phase, progress, start }
}

function describeEnd(done: string, changed: number, total: number, end: boolean | RequestError, left: Left): Label {
  const part = `${done} ${count(changed)} of ${counted(total, 'dead letter')}.`
  if (end === false) return [`Stopped. ${part}`, 'note']
  if (end !== true) {
    const doubt = end.isInDoubt ? ' The last request was not confirmed, but may have taken effect.' : ''
    return [`${sentence(end.message)} ${part}${doubt}`, 'alarm']
  }
  if (changed < total)
    return [`${part} ${describeLeft(left) || 'The others changed after they were counted.'}`, 'warning']
  return [`${done} ${counted(changed, 'dead letter')}.`, 'good']
}

function BulkDialog(job: Job) {
  const { phase, progress, start } = useJob(job)
  const [perSecond, setPerSecond] = useState<number>()
  const { name, look, effect } = VERBS[job.verb]
  const total = 'total' in phase ? phase.total : 0
  const isAsking = phase.name === 'counted' && total > 0
  const buttons = (
    <>
      <Button onClick={closeDialog}>{phase.name === 'working' ? 'Stop' : 'Close'}</Button>
      {isAsking && (
        <button type="submit" class={`button ${look}`}>
          {name} {counted(total, 'dead letter')}
        </button>
      )}
    </>
  )
  return (
    <Dialog
      title={titleOf(job, phase)}
      buttons={buttons}
      loss={phase.name === 'working' && STOP}
      onSubmit={() => start(perSecond)}
    >
      <Scope {...job} />
      {phase.name === 'counting' && <p class="hint">{count(progress)} so far.</p>}
      {phase.name === 'failed' && (
        <p class="invalid" role="alert">
          <Text>{sentence(phase.error.message)}</Text> Nothing changed.
        </p>
      )}
      {phase.name === 'counted' && total === 0 && (
        <p role="alert">None of the dead letters that this page showed still matches. Nothing changed.</p>
      )}
      {isAsking && (
        <p>
          <Text>{`${effect} ${describeStaying(job.others)}`.trimEnd()}</Text>
        </p>
      )}
      {isAsking && job.verb === 'send-back' && phase.isHomeGone && <GoneHome queue={job.queue} />}
      {isAsking && job.verb !== 'purge' && total > 1 && <RateField {...{ total, perSecond, setPerSecond }} />}
      {phase.name === 'working' && (
        <div class="field">
          <progress max={total} value={progress} aria-label="Progress" />
          <p class="hint">
            {count(progress)} of {count(total)}. Keep this tab open: the work stops when it closes.
          </p>
        </div>
      )}
    </Dialog>
  )
}

function titleOf({ verb }: Job, phase: Phase): string {
  if (phase.name === 'counting') return 'Counting dead letters…'
  if (phase.name === 'failed') return 'The count has failed'
  const letters = counted(phase.total, 'dead letter')
  if (phase.name === 'working') return `${VERBS[verb].doing} ${letters}…`
  return phase.total === 0 ? 'No dead letter matches' : `${VERBS[verb].name} ${letters}?`
}

function Scope({ queue, verb, selection: { error, text, from } }: Job) {
  const place = from === undefined ? '' : ` in ${quotedInFull(queueTitle(from))}`
  const which = error === undefined ? ' whose error contains:' : ' with this error:'
  const pattern = error ?? text
  return (
    <>
      {from !== undefined && verb !== 'purge' && <Way from={from} to={queue} />}
      <p>
        <Text>{`All dead letters ${from === undefined ? 'in' : 'of'} ${quotedInFull(queueTitle(queue))}${place}${pattern === undefined ? '.' : which}`}</Text>
      </p>
      {pattern !== undefined && (
        <p class="quote">
          <Text>{pattern}</Text>
        </p>
      )}
    </>
  )
}

interface RateProps {
  total: number
  perSecond: number | undefined
  setPerSecond: (perSecond: number | undefined) => void
}

function RateField({ total, perSecond = 0, setPerSecond }: RateProps) {
  return (
    <div class="field">
      <label for="rate">Rate, in messages a second</label>
      <input
        id="rate"
        type="number"
        min="0.01"
        step="any"
        placeholder="No limit"
        aria-describedby="rate-hint"
        onInput={({ currentTarget }) => setPerSecond(currentTarget.valueAsNumber || undefined)}
      />
      <p id="rate-hint" class="hint">
        {perSecond > 0
          ? `This takes about ${duration((total / perSecond) * 1000)}.`
          : 'Limit the rate to avoid overloading a service that has just recovered.'}
      </p>
    </div>
  )
}

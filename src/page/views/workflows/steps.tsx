/** The steps of a run as a picture: a line from the start to the end, with one node for each stage. */
import type { ComponentChildren } from 'preact'
import type { Advice } from '../../../contract/finding.js'
import type { RunDetail, StepEnd } from '../../../http/dashboard/answers.js'
import type { StepStatus } from '../../../workflow/index.js'
import { askForValue } from '../../dialogs/send.js'
import { Action, LinkButton } from '../../parts/controls.js'
import { Statement } from '../../parts/findings.js'
import { Icon, type IconName } from '../../parts/icon.js'
import { NameLink, Text, When } from '../../parts/text.js'
import { retryStep } from '../../state/actions.js'
import { links } from '../../text/address.js'
import { count } from '../../text/format.js'
import { RUN_STATES, type Tone } from '../../text/labels.js'
import { queueTitle } from '../../text/names.js'
import { stagesOf } from './stages.js'

type Look = readonly [word: string, tone: Tone, icon: IconName]

type ShownStep = StepStatus & { readonly end?: StepEnd | undefined; readonly advice?: Advice | undefined }

const STAGE_TONES: readonly Tone[] = ['busy', 'alarm', 'idle']

const OPEN: Record<StepStatus['kind'], Look> = {
  queue: ['Open', 'busy', 'play'],
  workflow: ['Open', 'busy', 'workflow'],
  sleep: ['Sleeping', 'busy', 'moon'],
  wait: ['Waiting', 'busy', 'pause'],
}

const ENDED: Record<StepEnd['state'], Look> = {
  done: ['Done', 'good', 'check'],
  failed: ['Failed', 'alarm', 'close'],
  cancelled: ['Cancelled', 'idle', 'close'],
}

interface StepsProps extends Pick<RunDetail, 'status' | 'waits' | 'ends' | 'alongside'> {
  workflow: string
  /** False if the sentence above the picture has the button. */
  hasSendButtons: boolean
}

export function Steps({ workflow, status, waits, ends, alongside, hasSendButtons }: StepsProps) {
  const { id, startedAt, endedAt, state, end } = status
  const [word, tone] = RUN_STATES[state]
  const endOf = new Map(ends.map((each) => [each.step, each]))
  const steps = status.steps.map((step): ShownStep => {
    if (step.isOver) return { ...step, end: endOf.get(step.name) }
    return { ...step, advice: waits.find((wait) => wait.step === step.name)?.advice }
  })
  return (
    <ol class="steps">
      <Node tone="idle" icon="flag">
        <Milestone title={startedAt === undefined ? 'Not started' : 'Started'} at={startedAt} />
      </Node>
      {stagesOf(steps, alongside).map((stage) => (
        <Stage key={stage[0]?.name} steps={stage}>
          {stage.map((step) => (
            <Step key={step.name} {...{ workflow, id, step, hasSendButtons }} />
          ))}
        </Stage>
      ))}
      {end ? (
        <Node tone={tone} icon={state === 'done' ? 'check' : 'close'} isFilled>
          <Milestone title={word} at={endedAt} />
        </Node>
      ) : (
        <li class="ahead">
          <span class="node" />
          <p>Later steps appear when they begin.</p>
        </li>
      )}
    </ol>
  )
}

interface NodeProps {
  tone: Tone
  icon: IconName
  isFilled?: boolean
  children: ComponentChildren
}

function Node({ tone, icon, isFilled, children }: NodeProps) {
  return (
    <li class={tone}>
      <span class={isFilled ? 'node filled' : 'node'}>
        <Icon name={icon} />
      </span>
      {children}
    </li>
  )
}

function Milestone({ title, at }: { title: string; at: number | undefined }) {
  return (
    <p class="milestone row apart">
      <b>{title}</b>
      <span class="hint">
        <When at={at} />
      </span>
    </p>
  )
}

/** The node of several steps is a fork, and has the tone of the step that matters most. */
function Stage({ steps, children }: { steps: readonly ShownStep[]; children: ComponentChildren }) {
  const looks = steps.map(lookOf)
  const tone = STAGE_TONES.find((each) => looks.some((look) => look[1] === each)) ?? 'good'
  const [, , icon = 'fork'] = (steps.length === 1 && looks[0]) || []
  return (
    <Node tone={tone} icon={icon} isFilled={tone === 'busy'}>
      <div class="stage">
        {steps.length > 1 && <p class="unseen">{count(steps.length)} steps side by side:</p>}
        {children}
      </div>
    </Node>
  )
}

interface StepProps extends Pick<StepsProps, 'workflow' | 'hasSendButtons'> {
  id: string
  step: ShownStep
}

function Step({ workflow, id, step, hasSendButtons }: StepProps) {
  const { name, isUndo, isOver, ended, total, end, advice } = step
  const [word, tone] = lookOf(step)
  const action = advice?.remedy.action
  // The step has buttons of its own to retry and to send. A pause of its queue needs the remedy's.
  const remedy =
    advice && (action?.verb === 'resume' ? advice.remedy : { text: action?.verb === 'send' ? '' : advice.remedy.text })
  return (
    <div class={`step ${tone}`}>
      <div class="row apart">
        <p class="row">
          <b>
            <Text>{isUndo ? `Undo ${name}` : name}</Text>
          </b>
          <span class="badge">{word}</span>
        </p>
        <span class="hint">
          <Target {...step} />
        </span>
      </div>
      {end?.reason && (
        <p class="mono soft">
          <Text>{end.reason}</Text>
        </p>
      )}
      {total > 1 && (
        <div class="step-progress">
          <progress max={total} value={ended} aria-label="Inputs that have ended" />
          <span class="hint">
            {count(ended)} of {count(total)}
          </span>
        </div>
      )}
      {advice && (
        <div class="row apart">
          <Statement sentence={`It ${advice.reason}`} notes={advice.notes} remedy={remedy} />
        </div>
      )}
      {!isOver && (step.kind !== 'wait' || hasSendButtons) && <StepButtons workflow={workflow} id={id} step={step} />}
    </div>
  )
}

/** The server does not know the end of each step. Such a step gets no tick. */
function lookOf({ kind, isOver, end }: ShownStep): Look {
  if (!isOver) return OPEN[kind]
  return end ? ENDED[end.state] : ['Ended', 'idle', 'minus']
}

function Target({ kind, queue = '' }: StepStatus) {
  if (kind === 'sleep' || kind === 'wait') return <>{kind === 'sleep' ? 'Sleep' : 'Value from outside'}</>
  return (
    <>
      {kind === 'queue' ? 'Queue ' : 'Workflow '}
      <NameLink href={kind === 'queue' ? links.queue(queue) : links.workflow(queue)} name={queueTitle(queue)} />
    </>
  )
}

function StepButtons({ workflow, id, step }: { workflow: string; id: string; step: StepStatus }) {
  const { name, kind, queue = '', openId, isValuePending } = step
  return (
    <div class="row step-buttons">
      {kind === 'wait' && !isValuePending && (
        <Action icon="send" look="primary" onClick={() => askForValue(workflow, id, name)}>
          Send value
        </Action>
      )}
      {kind === 'queue' && openId !== undefined && (
        <>
          <Action icon="retry" onClick={() => retryStep(workflow, id, name)}>
            Retry step
          </Action>
          <LinkButton href={links.message(queue, openId)}>Show message</LinkButton>
        </>
      )}
      {kind === 'workflow' && openId !== undefined && (
        <LinkButton href={links.run(queue, openId)}>Show child run</LinkButton>
      )}
    </div>
  )
}

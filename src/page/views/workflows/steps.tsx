/** The steps of a run as a picture: one node for each, on a line from the start to the end. */
import type { ComponentChildren } from 'preact'
import type { Advice } from '../../../contract/finding.js'
import type { RunDetail, StepEnd } from '../../../http/dashboard/answers.js'
import type { StepStatus } from '../../../workflow/index.js'
import { askForValue } from '../../dialogs/send.js'
import { Action, LinkButton } from '../../parts/controls.js'
import { Statement } from '../../parts/findings.js'
import { Icon, type IconName } from '../../parts/icon.js'
import { Text, When } from '../../parts/text.js'
import { retryStep } from '../../state/actions.js'
import { links } from '../../text/address.js'
import { count } from '../../text/format.js'
import { RUN_STATES, type Tone } from '../../text/labels.js'
import { queueTitle } from '../../text/names.js'

type Look = readonly [word: string, tone: Tone, icon: IconName]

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

interface StepsProps extends Pick<RunDetail, 'status' | 'waits' | 'ends'> {
  workflow: string
  /** False if the sentence above the picture has the button. */
  hasSendButtons: boolean
}

export function Steps({ workflow, status, waits, ends, hasSendButtons }: StepsProps) {
  const { startedAt, endedAt, state, steps, end } = status
  const [word, tone] = RUN_STATES[state]
  const endOf = new Map(ends.map((each) => [each.step, each]))
  return (
    <ol class="steps">
      <Node
        look={['', 'idle', 'flag']}
        title={startedAt === undefined ? 'Not started' : 'Started'}
        aside={<When at={startedAt} />}
      />
      {steps.map((step) => (
        <Step
          key={`${step.isUndo} ${step.name}`}
          {...{ workflow, status, step, hasSendButtons }}
          end={step.isOver ? endOf.get(step.name) : undefined}
          advice={step.isOver ? undefined : waits.find((wait) => wait.step === step.name)?.advice}
        />
      ))}
      {end ? (
        <Node
          look={['', tone, state === 'done' ? 'check' : 'close']}
          title={word}
          aside={<When at={endedAt} />}
          isLast
        />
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
  look: Look
  title: ComponentChildren
  aside?: ComponentChildren
  isOpen?: boolean
  isLast?: boolean
  children?: ComponentChildren
}

function Node({ look: [word, tone, icon], title, aside, isOpen, isLast, children }: NodeProps) {
  return (
    <li class={`${tone} ${isOpen ? 'open' : ''} ${isLast ? 'last' : ''}`}>
      <span class="node">
        <Icon name={icon} />
      </span>
      <div class={word ? 'step boxed' : 'step'}>
        <div class="row apart">
          <p class="row">
            <b>{title}</b>
            {word && <span class="badge">{word}</span>}
          </p>
          <span class="hint">{aside}</span>
        </div>
        {children}
      </div>
    </li>
  )
}

interface StepProps extends Omit<StepsProps, 'waits' | 'ends'> {
  end: StepEnd | undefined
  step: StepStatus
  advice: Advice | undefined
}

function Step({ workflow, status, step, end, advice, hasSendButtons }: StepProps) {
  const { name, isUndo, isOver, ended, total } = step
  const action = advice?.remedy.action
  // The step has buttons of its own to retry and to send. A pause of its queue needs the remedy's.
  const remedy =
    advice && (action?.verb === 'resume' ? advice.remedy : { text: action?.verb === 'send' ? '' : advice.remedy.text })
  const title = <Text>{isUndo ? `Undo ${name}` : name}</Text>
  return (
    <Node look={lookOf(step, end)} title={title} aside={<Target {...step} />} isOpen={!isOver}>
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
      {!isOver && (step.kind !== 'wait' || hasSendButtons) && (
        <StepButtons workflow={workflow} id={status.id} step={step} />
      )}
    </Node>
  )
}

/** The server does not know the end of each step. Such a step gets no tick. */
function lookOf({ kind, isOver }: StepStatus, end: StepEnd | undefined): Look {
  if (!isOver) return OPEN[kind]
  return end ? ENDED[end.state] : ['Ended', 'idle', 'minus']
}

function Target({ kind, queue = '' }: StepStatus) {
  if (kind === 'sleep' || kind === 'wait') return <>{kind === 'sleep' ? 'Sleep' : 'Value from outside'}</>
  return (
    <>
      {kind === 'queue' ? 'Queue ' : 'Workflow '}
      <a href={kind === 'queue' ? links.queue(queue) : links.workflow(queue)}>
        <Text>{queueTitle(queue)}</Text>
      </a>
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

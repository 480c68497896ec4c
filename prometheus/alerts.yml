# Alerts for the /metrics of `millrace serve` and `dashboard()`.
#
# The server makes the findings with the same diagnosis as the dashboard and the command, so these rules set no thresholds. They only
# say how long a finding must last. `max_over_time` bridges a scrape without it, which would start that time anew.
#
# Each trouble gives a warning. One that the diagnosis calls an alarm also gives MillraceQueueAlarm, which is critical.
# The codes `catching-up`, `limited` and `waiting` are notes, and give no alert. Nor do a few messages that wait for their retries.
#
# Give each store a job of its own, whose name begins with `millrace`. Several servers of one job then raise one alert.
groups:
  - name: millrace-alerts
    rules:
      - alert: MillraceMetricsMissing
        # `absent` alone is silent while any job has metrics.
        expr: |
          group by (job) (max_over_time(millrace_store_up[1d])) unless group by (job) (millrace_store_up)
          or max by (job) (up{job=~"millrace.*"}) == 0
          or on () absent(millrace_store_up)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Prometheus gets no metrics from Millrace{{ with $labels.job }} in job {{ . }}{{ end }}.
          description: Check that the server runs, and that the scrape has its key.

      - alert: MillraceStoreDown
        expr: max by (job) (millrace_store_up) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The store of job {{ $labels.job }} cannot be read.
          description: The dashboard and millrace status show the error.

      - alert: MillraceStoreNearlyFull
        expr: max by (job) (max_over_time(millrace_store_findings{code="nearly-full"}[2m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The store of job {{ $labels.job }} has a fifth of its space left, or less.
          description: The dashboard and millrace status name the queues that fill it.

      - alert: MillraceQueueUnreadable
        expr: max by (job, queue) (millrace_queue_up) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Queue {{ $labels.queue }} cannot be read.
          description: The dashboard shows the error.

      - alert: MillraceQueueAlarm
        expr: max by (job, queue, code) (max_over_time(millrace_queue_findings{severity="alarm"}[2m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Queue {{ $labels.queue }} has the alarm {{ $labels.code }}.
          description: The dashboard and millrace status say what is wrong, and how to fix it.

      - alert: MillraceNoConsumer
        expr: max by (job, queue) (max_over_time(millrace_queue_findings{code="no-consumer", severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: No worker takes messages from queue {{ $labels.queue }}.
          description: Start a worker, or check that your worker uses this store and this queue name.

      - alert: MillraceFallingBehind
        expr: |
          max by (job, queue) (max_over_time(millrace_queue_findings{code="falling-behind", severity!="note"}[2m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Queue {{ $labels.queue }} falls behind.
          description: The dashboard and millrace status say how many workers or lanes would keep up.

      - alert: MillraceStuck
        expr: max by (job, queue) (max_over_time(millrace_queue_findings{code="stuck", severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A message of queue {{ $labels.queue }} is stuck in its handler.
          description: The dashboard and millrace status name the message and its consumer.

      - alert: MillraceFailing
        expr: max by (job, queue) (max_over_time(millrace_queue_findings{code="failing", severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Messages of queue {{ $labels.queue }} fail, or wait out an outage.
          description: >-
            {{ $of := printf "{job=%q, queue=%q}" $labels.job $labels.queue -}}
            {{ with query (print "max(millrace_queue_retries" $of ") > 0") -}}
            Messages that wait for a retry: {{ if query (print "millrace_queue_retries_partial" $of " == 1") }}at least {{ end -}}
            {{ . | first | value | printf "%.0f" }}. {{ end -}}
            The dashboard and millrace status name the most frequent error.

      - alert: MillraceNearlyFull
        expr: max by (job, queue) (max_over_time(millrace_queue_findings{code="nearly-full", severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Queue {{ $labels.queue }} uses 90 % of a limit, or more.
          description: Start more workers, or raise the limit.

      - alert: MillraceDeadLettersDeleted
        expr: max by (job, queue) (increase(millrace_queue_trimmed_total[10m])) > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: The retention of queue {{ $labels.queue }} keeps deleting dead letters.
          description: Fix the cause of the failures, and requeue the dead letters that you still need.

      - alert: MillracePaused
        expr: max by (job, queue) (max_over_time(millrace_queue_findings{code="paused", severity!="note"}[2m]))
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Messages of queue {{ $labels.queue }} wait behind a pause.
          description: Resume the queue or the key when the reason for the pause is gone.

      - alert: MillraceWorkflowInTrouble
        expr: max by (job, workflow, code) (max_over_time(millrace_workflow_findings{severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Workflow {{ $labels.workflow }} has the finding {{ $labels.code }}.
          description: The dashboard and millrace status name the run.

      - alert: MillraceSchedulesInTrouble
        expr: max by (job, schedules, code) (max_over_time(millrace_schedules_findings{severity!="note"}[2m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The schedules {{ $labels.schedules }} have the finding {{ $labels.code }}.
          description: With no-consumer, no process runs schedules.runWorker, so no slot is sent.

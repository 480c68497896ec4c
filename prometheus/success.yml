# Recording rules that say which share of the attempts, or of the runs, ends well. Each ratio is absent while no work ends.
groups:
  - name: millrace-success
    rules:
      # `acked` alone would miss each forward and each step of a workflow.
      - record: queue:millrace_handled:rate5m
        expr: |
          max by (job, queue) (
            sum without (outcome) (rate(millrace_queue_ended_total{outcome=~"acked|forwarded"}[5m]))
          )

      - record: queue:millrace_failures:rate5m
        expr: max by (job, queue) (rate(millrace_queue_failed_attempts_total[5m]))

      # The store also counts the last attempt of a step, of a request and of a routed dead letter as `forwarded`. So take the
      # next rule for their queues.
      - record: queue:millrace_success:ratio5m
        expr: queue:millrace_handled:rate5m / (queue:millrace_handled:rate5m + queue:millrace_failures:rate5m > 0)

      # For any queue. It needs the middleware `openTelemetry()` in the workers.
      - record: destination:millrace_success:ratio5m
        expr: |
          (
            sum by (messaging_destination_name) (rate(millrace_attempts_total{messaging_millrace_outcome="acked"}[5m]))
            or 0 * sum by (messaging_destination_name) (rate(millrace_attempts_total[5m]))
          ) / (
            sum by (messaging_destination_name) (
              rate(millrace_attempts_total{messaging_millrace_outcome=~"acked|requeued|dead-lettered"}[5m])
            ) > 0
          )

      # A cancelled run counts for neither side.
      - record: workflow:millrace_success:ratio5m
        expr: |
          sum by (job, workflow) (millrace_workflow_end_rate{state="done"})
          / (sum by (job, workflow) (millrace_workflow_end_rate{state=~"done|failed"}) > 0)

      - record: workflow:millrace_open_runs:max
        expr: max by (job, workflow) (sum without (state) (millrace_workflow_runs{state!~"done|failed|cancelled"}))

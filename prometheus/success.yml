# Recording rules that say which share of the work ends well. Each ratio is absent while no work ends.
groups:
  - name: millrace-success
    rules:
      # `acked` alone would miss each forward and each step of a workflow.
      - record: queue:millrace_handled:rate5m
        expr: |
          max by (job, queue) (
            sum without (outcome) (rate(millrace_queue_ended_total{outcome=~"acked|forwarded"}[5m]))
          )

      # A requeue or a purge lowers the number of dead letters, so only its rises count.
      - record: queue:millrace_deaths:rate5m
        expr: |
          max by (job, queue) (
            avg_over_time(
              clamp_min(millrace_queue_messages{state="dead"} - millrace_queue_messages{state="dead"} offset 1m, 0)[5m:1m]
            )
          ) / 60

      # For queues that keep their dead letters. The store counts a failed step, a failed request and a moved dead letter as
      # `forwarded`, so take the next rule for their queues.
      - record: queue:millrace_success:ratio5m
        expr: queue:millrace_handled:rate5m / (queue:millrace_handled:rate5m + queue:millrace_deaths:rate5m > 0)

      # For any queue. It needs the middleware `openTelemetry()` in the workers.
      - record: destination:millrace_success:ratio5m
        expr: |
          (
            sum by (messaging_destination_name) (rate(millrace_attempts_total{messaging_millrace_outcome="acked"}[5m]))
            or 0 * sum by (messaging_destination_name) (rate(millrace_attempts_total[5m]))
          ) / (
            sum by (messaging_destination_name) (
              rate(millrace_attempts_total{messaging_millrace_outcome=~"acked|dead-lettered"}[5m])
            ) > 0
          )

      # A cancelled run counts for neither side.
      - record: workflow:millrace_success:ratio5m
        expr: |
          sum by (job, workflow) (millrace_workflow_end_rate{state="done"})
          / (sum by (job, workflow) (millrace_workflow_end_rate{state=~"done|failed"}) > 0)

      - record: workflow:millrace_open_runs:max
        expr: max by (job, workflow) (sum without (state) (millrace_workflow_runs{state!~"done|failed|cancelled"}))

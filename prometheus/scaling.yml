# Recording rules that say how many lanes each queue needs. A worker has as many lanes as its `concurrency`.
#
# By Little's law a queue keeps up with (messages a second) x (seconds a message takes) lanes. Three numbers are yours:
#
#   60   a backlog counts once its oldest message has waited for so many seconds
#   300  the lanes are to clear that backlog within so many seconds
#   0.8  the lanes are to be busy for this share of their time
#
# Give each store a job of its own. Several servers of one job then count once.
groups:
  - name: millrace-scaling
    rules:
      - record: queue:millrace_arrivals:rate5m
        expr: max by (job, queue) (rate(millrace_queue_enqueued_total[5m]))

      - record: queue:millrace_finishes:rate5m
        expr: |
          max by (job, queue) (
            sum without (outcome) (rate(millrace_queue_ended_total{outcome=~"acked|forwarded"}[5m]))
          )

      - record: queue:millrace_busy_lanes:avg5m
        expr: max by (job, queue) (avg_over_time(millrace_queue_messages{state="claimed"}[5m]))

      # Absent while no message finishes.
      - record: queue:millrace_work_seconds:avg5m
        expr: queue:millrace_busy_lanes:avg5m / (queue:millrace_finishes:rate5m > 0)

      # More lanes do not help the messages that a pause or a limit holds back.
      - record: queue:millrace_claimable_messages:max
        expr: |
          max by (job, queue) (
            (millrace_queue_messages{state="ready"} - ignoring (state) millrace_queue_limited_messages)
            * (1 - millrace_queue_paused)
          )

      # Absent while a pause or a limit holds all ready messages back.
      - record: queue:millrace_wanted_finishes:rate5m
        expr: |
          queue:millrace_arrivals:rate5m
          + queue:millrace_claimable_messages:max / 300
            * (max by (job, queue) (millrace_queue_oldest_ready_age_seconds) > bool 60)
          unless (
            queue:millrace_claimable_messages:max == 0
            and max by (job, queue) (millrace_queue_messages{state="ready"}) > 0
          )

      # The lanes at work, or one for the first message.
      - record: queue:millrace_minimum_lanes:max
        expr: |
          max by (job, queue) (millrace_queue_messages{state="claimed"}) > 0
          or queue:millrace_claimable_messages:max > bool 0

      # Absent while the store is down, so that an outage does not look like an idle queue.
      - record: queue:millrace_wanted_lanes:max
        expr: |
          ceil(
            (queue:millrace_work_seconds:avg5m * queue:millrace_wanted_finishes:rate5m or queue:millrace_busy_lanes:avg5m)
            / 0.8
          ) > queue:millrace_minimum_lanes:max
          or queue:millrace_minimum_lanes:max

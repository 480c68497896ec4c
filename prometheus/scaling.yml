# Recording rules that say how many workers each queue needs. They add none for a limit or an outage.
#
#   queue:millrace_wanted_workers:max  for workers that publish reports, as `runWorker` does. It fits any pipeline.
#   queue:millrace_wanted_lanes:max    needs no reports, and takes each claimed message for a lane. Divide it by the
#                                      messages that a busy worker holds: for a plain handler, by its `concurrency`.
#
# Both multiply what is busy now by (messages that should finish) / (messages that finish). Four numbers are yours:
#
#   60   a backlog counts once its oldest message has waited for so many seconds
#   300  the workers are to clear that backlog within so many seconds
#   0.7  the workers are to be busy for this share of their time. A lone key can use only 0.7 to 0.8 under `isolateKeys`
#   0.8  the same share for the lanes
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

      # Present while more workers would not help. Cooldowns come and go, so the last minutes count too.
      - record: queue:millrace_obstructed:max
        expr: group by (job, queue) (millrace_queue_obstructed == 1 or avg_over_time(millrace_queue_obstructed[2m]) >= 0.5)

      # Absent while a pause, a limit or an outage sets the pace.
      - record: queue:millrace_wanted_finishes:rate5m
        expr: |
          queue:millrace_arrivals:rate5m
          + queue:millrace_claimable_messages:max / 300
            * (max by (job, queue) (millrace_queue_oldest_ready_age_seconds) > bool 60)
          unless (
            queue:millrace_claimable_messages:max == 0
            and max by (job, queue) (millrace_queue_messages{state="ready"}) > 0
            or queue:millrace_obstructed:max
          )

      # The lanes at work, or one for the first message.
      - record: queue:millrace_minimum_lanes:max
        expr: |
          max by (job, queue) (millrace_queue_messages{state="claimed"}) > 0
          or queue:millrace_claimable_messages:max > bool 0

      # Absent while the store is down, so that an outage does not look like an idle queue.
      # Lanes that wait inside a worker get no spare lanes, because those would fill too.
      - record: queue:millrace_wanted_lanes:max
        expr: |
          ceil(
            (queue:millrace_busy_lanes:avg5m and queue:millrace_obstructed:max and queue:millrace_claimable_messages:max > 0)
            or (queue:millrace_work_seconds:avg5m * queue:millrace_wanted_finishes:rate5m or queue:millrace_busy_lanes:avg5m)
            / 0.8
          ) > queue:millrace_minimum_lanes:max
          or queue:millrace_minimum_lanes:max

      - record: queue:millrace_busy_workers:avg5m
        expr: max by (job, queue) (avg_over_time(millrace_queue_busy_workers[5m]))

      # The workers at work, or one for the first message. Absent if the workers publish no reports.
      - record: queue:millrace_minimum_workers:max
        expr: |
          (queue:millrace_minimum_lanes:max + queue:millrace_busy_lanes:avg5m + queue:millrace_finishes:rate5m > bool 0)
          * clamp_min(ceil(queue:millrace_busy_workers:avg5m), 1)
          or queue:millrace_minimum_lanes:max and queue:millrace_busy_lanes:avg5m + queue:millrace_finishes:rate5m == 0

      # Absent while the store is down. If no message finishes, more workers help only while other messages wait.
      - record: queue:millrace_wanted_workers:max
        expr: |
          ceil(
            (
              queue:millrace_busy_workers:avg5m * queue:millrace_wanted_finishes:rate5m / (queue:millrace_finishes:rate5m > 0)
              or queue:millrace_busy_workers:avg5m and queue:millrace_claimable_messages:max + queue:millrace_finishes:rate5m > 0
            ) / 0.7
          ) > queue:millrace_minimum_workers:max
          or queue:millrace_minimum_workers:max

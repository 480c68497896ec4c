# Scales the workers of the queue "orders" with KEDA, by the rules of scaling.yml.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: orders-worker
spec:
  scaleTargetRef:
    name: orders-worker
  maxReplicaCount: 20
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus:9090
        # The workers must publish reports. Otherwise query queue:millrace_wanted_lanes:max, and make the
        # `concurrency` of one worker the threshold.
        query: queue:millrace_wanted_workers:max{job="millrace", queue="orders"}
        threshold: "1"
        # By default a missing value counts as 0, and an outage of the store would end all workers.
        ignoreNullValues: "false"

apiVersion: batch/v1
kind: CronJob
metadata:
  creationTimestamp: "2026-12-25T00:22:34Z"
  generation: 1
  name: report
  namespace: shop
  resourceVersion: "209"
  uid: 935329bf-2d4a-47fb-816a-c11f34742456
spec:
  concurrencyPolicy: Allow
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata: {}
    spec:
      template:
        metadata: {}
        spec:
          containers:
          - image: a
            imagePullPolicy: Always
            name: a
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  schedule: '*/5 * * * *'
  successfulJobsHistoryLimit: 3
  suspend: false
status: {}

cluster: prod
quorum:
  present: false
verdict: "unknown: no endpoint answers"
next: recover
diagnosis:
  condition: unknown
  severity: blocker
  next: recover
endpoints:
  - endpoint: https://10.0.0.1:2379
    role: unreachable
    error: nothing listens at https://10.0.0.1:2379
  - endpoint: https://10.0.0.2:2379
    role: unreachable
    error: nothing listens at https://10.0.0.2:2379

cluster: prod
quorum:
  present: false
verdict: "unknown: no endpoint answers"
next: recover
diagnosis:
  condition: unknown
  severity: blocker
  next: recover
  id: unknown
  not_checked:
    - subject: data-hashes
      reason: "only the endpoints were asked; recover checks more"
    - subject: free-space
      reason: "only the endpoints were asked; recover checks more"
    - subject: clock
      reason: "only the endpoints were asked; recover checks more"
    - subject: host-files
      reason: "only the endpoints were asked; recover checks more"
    - subject: peer-connections
      reason: "only the endpoints were asked; recover checks more"
endpoints:
  - endpoint: https://10.0.0.1:2379
    role: unreachable
    error: nothing listens at https://10.0.0.1:2379
  - endpoint: https://10.0.0.2:2379
    role: unreachable
    error: nothing listens at https://10.0.0.2:2379

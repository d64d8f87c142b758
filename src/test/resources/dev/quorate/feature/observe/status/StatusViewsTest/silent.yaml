cluster: prod
quorum:
  present: false
verdict: 'unknown: no endpoint responded'
next: recover
diagnosis:
  condition: unknown
  severity: blocker
  next: recover
  id: unknown
  not_checked:
  - subject: data-hashes
    reason: only the endpoints were queried; run recover for a full check
  - subject: free-space
    reason: only the endpoints were queried; run recover for a full check
  - subject: clock
    reason: only the endpoints were queried; run recover for a full check
  - subject: host-files
    reason: only the endpoints were queried; run recover for a full check
  - subject: peer-connections
    reason: only the endpoints were queried; run recover for a full check
endpoints:
- endpoint: https://10.0.0.1:2379
  role: unreachable
  error: nothing listens at https://10.0.0.1:2379
- endpoint: https://10.0.0.2:2379
  role: unreachable
  error: nothing listens at https://10.0.0.2:2379

- line: discovery failed
  times: 1
  hosts:
  - etcd2
  last: "2026-12-01T10:00:03.000000Z"
  cause: ""
  do: ""
  source: ""
  fatal: true
  errors:
  - 'etcd2: tls: no PEM data'
- line: failed to purge file
  times: 1
  hosts:
  - etcd1
  last: "2026-12-01T10:00:02.000000Z"
  cause: ""
  do: ""
  source: ""
  fatal: false
  errors:
  - 'etcd1: bad file descriptor'
- line: prober detected unhealthy status
  times: 1
  hosts:
  - etcd1
  last: "2026-12-01T10:00:01.000000Z"
  cause: another member cannot be reached on its peer port
  do: run status; check whether the member is down or blocked by a firewall
  source: etcd's FAQ
  fatal: false
  errors:
  - 'etcd1: Forbidden'

- line: database space exceeded
  times: 1
  hosts:
  - etcd3
  last: "2026-12-01T10:00:04.000000Z"
  cause: the database has reached its quota, and writes are refused
  do: run space recover
  source: etcd#9992
  fatal: false
  errors:
  - 'etcd3: etcdserver: mvcc: database space exceeded'
- line: apply request took too long
  times: 2
  hosts:
  - etcd1
  - etcd2
  last: "2026-12-01T10:00:02.000000Z"
  cause: a request was slow, because of a busy disk, a very large range or too little CPU time
  do: run check perf; to see the prefixes with the most keys, run space
  source: etcd's FAQ
  fatal: false
  errors: []

- line: database space exceeded
  times: 1
  hosts:
    - etcd3
  last: "2026-12-01T10:00:04.000000Z"
  cause: the database has reached its quota, and writes are refused
  do: space recover
  source: "etcd#9992"
- line: apply request took too long
  times: 2
  hosts:
    - etcd1
    - etcd2
  last: "2026-12-01T10:00:02.000000Z"
  cause: "a request was slow: a busy disk, a very large range, or too little processor time"
  do: "check perf; space shows the prefixes with most keys"
  source: "etcd's FAQ"

- name: etcd1
  state: running
  pid: 4711
  since: "2026-11-20T10:00:00.123Z"
  clientURL: https://127.0.0.1:2379
  peerURL: https://127.0.0.1:2380
  dataSize: 64123456
- name: etcd2
  state: dead
  clientURL: https://127.0.0.2:2379
  peerURL: https://127.0.0.2:2380
  dataSize: 0

members:
- name: etcd1
  db_size: 1900000000
  db_size_in_use: 400000000
  db_quota: 2147483648
- name: etcd2
  db_size: 500000000
  db_size_in_use: 400000000
prefixes:
- prefix: /registry/pods/
  keys: 12345
  estimated_bytes: 300000000
- prefix: one
  keys: 1
  estimated_bytes: 200
rewritten_keys:
- key: /registry/leases/kube-system/kube-controller-manager-of-a-long-name
  version: 80123
leases: 1200
leases_without_keys: 3
bytes_per_day: 80000000
revisions_per_day: 200000
next: 'to free space before etcd refuses writes, run: space recover'

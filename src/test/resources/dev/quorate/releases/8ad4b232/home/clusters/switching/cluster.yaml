name: switching
members:
  - {name: etcd1, address: 127.1.4.1}
  - {name: etcd2, address: 127.1.4.2}
  - {name: etcd3, address: 127.1.4.3}
etcd: {version: 3.5.30}
service: {manager: process}
configuration:
  tls: {clients: mutual, peers: mutual}
  options: {snapshot-count: 50000}

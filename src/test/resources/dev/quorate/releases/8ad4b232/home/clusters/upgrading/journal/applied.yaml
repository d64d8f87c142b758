name: upgrading
members:
  - {name: etcd1, address: 127.1.5.1}
  - {name: etcd2, address: 127.1.5.2}
  - {name: etcd3, address: 127.1.5.3}
etcd: {version: 3.6.16}
service: {manager: process}
configuration:
  tls: {clients: none, peers: none}
  options: {snapshot-count: 50000}

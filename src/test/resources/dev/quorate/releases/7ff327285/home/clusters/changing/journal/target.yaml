name: changing
members:
  - {name: etcd1, address: 127.1.12.1}
  - {name: etcd2, address: 127.1.12.2}
  - {name: etcd3, address: 127.1.12.3}
etcd: {version: 3.5.30}
service: {manager: process}
configuration:
  tls: {clients: none, peers: none}
  options: {snapshot-count: 70000}

name: shrinking
members:
  - {name: etcd1, address: 127.0.0.1}
  - {name: etcd2, address: 127.0.0.2}
  - {name: etcd3, address: 127.0.0.3}
etcd: {version: 3.5.30}
service: {manager: process}
configuration: {tls: {clients: none, peers: none}}

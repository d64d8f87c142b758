# A cluster on rented servers, with the distribution's package and an environment file. Each member has a server and a peer
# certificate (RSA 2048, valid for two years). Members use private addresses, and SSH uses the public addresses.
name: etcd-000
token: etcd-000-kX2vTq8LmZ4wRb7NcY1s
members:
  - name: node-1
    address: 10.1.1.1
    host: node-1
  - name: node-2
    address: 10.1.1.2
    host: node-2
  - name: node-3
    address: 10.1.1.3
    host: node-3

etcd:
  version: 3.5.16 # that of Debian 13; it must be the version that your distribution offers
  # The package starts etcd automatically. That process is stopped, and its data is moved aside.
  source: package
  packages: [etcd-server, etcd-client]
  directory: /usr/bin
  programs: [etcd, etcdctl]

configuration:
  form: environment
  file: /etc/default/etcd
  data-directory: /var/lib/etcd/default

service:
  name: etcd
  user: etcd

certificates:
  mode: per-member
  directory: /etc/etcd
  authority:
    subject: /CN=etcd CA
    key: rsa-2048
    node-file: ca.crt
  all:
    key: rsa-2048
    validity: 730d
    digest: sha256
  server:
    file: "{member}-etcd-server.crt"
    key-file: "{member}-etcd-server.key"
    node-file: server.crt
    node-key-file: server.key
  peer:
    file: "{member}-etcd-peer.crt"
    key-file: "{member}-etcd-peer.key"
    node-file: peer.crt
    node-key-file: peer.key
  loopback-names: [localhost, 127.0.0.1]
  clients: [client]

ssh:
  user: root

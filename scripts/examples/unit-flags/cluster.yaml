# Server, peer and client certificates that are valid for five years, all options in the unit, and members with public
# addresses. etcd runs as a dedicated user, and the certificates are stored outside the data directory.
name: etcd-004
token: etcd-004-Zp6rMf2vQx8jLw4K
members:
  - name: member-1
    address: 10.0.1.10
    host: 54.93.140.146
    names: [member-1, member-1.local]
    public: [54.93.140.146]
  - name: member-2
    address: 10.0.1.11
    host: 54.93.140.76
    names: [member-2, member-2.local]
    public: [54.93.140.76]
  - name: member-3
    address: 10.0.1.12
    host: 54.93.140.30
    names: [member-3, member-3.local]
    public: [54.93.140.30]

etcd:
  version: 3.7.5
  source: release
  directory: /usr/bin
  programs: [etcd, etcdctl]

configuration:
  form: flags
  data-directory: /var/lib/etcd

service:
  name: etcd
  file: /lib/systemd/system/etcd.service
  description: etcd service
  documentation: [https://github.com/coreos/etcd]
  user: etcd
  restart: on-failure
  restart-delay: 5s

certificates:
  mode: cluster-server
  shared-name: server
  directory: /etc/etcd/pki
  authority:
    subject: /C=US/ST=San Francisco/L=CA/O=My Company Name/OU=Org Unit 1/OU=Org Unit 2/CN=My own CA
    key: rsa-2048
    validity: 43800h
    node-file: ca.pem
  all:
    key: ec-p256
    encoding: sec1
    validity: 43800h
  server:
    subject: /C=US/ST=San Francisco/L=CA/CN=etcd-cluster
    file: server.pem
    key-file: server-key.pem
    node-file: server.pem
    node-key-file: server-key.pem
  peer:
    subject: /C=US/ST=San Francisco/L=CA/CN={member}
    file: "{member}.pem"
    key-file: "{member}-key.pem"
    node-file: "{member}.pem"
    node-key-file: "{member}-key.pem"
  client:
    subject: /C=US/ST=San Francisco/L=CA/CN={name}
    file: "{name}.pem"
    key-file: "{name}-key.pem"
  extra-names: [domain-name]
  loopback-names: [127.0.0.1]
  clients: [client]

# Only members can reach the peer port. List the other hosts that can reach the client port.
# firewall:
#   kind: ufw
#   clients: [any]

# A manually built cluster, with a release in /usr/local/sbin, a YAML configuration, and one certificate for each member.
name: etcd-002
token: etcd-002-Vh5qYd0nWm3xKc9T
members:
  - name: etcd1
    address: 172.28.128.253
    names: [etcd1.vagrant]
  - name: etcd2
    address: 172.28.128.252
    names: [etcd2.vagrant]
  - name: etcd3
    address: 172.28.128.251
    names: [etcd3.vagrant]

etcd:
  version: 3.7.5
  source: release
  directory: /usr/local/sbin
  programs: [etcd, etcdctl]

configuration:
  form: yaml
  file: /etc/etcd/etcd.conf.yml
  data-directory: /var/lib/etcd
  listen: {clients: everywhere, peers: address}
  advertise: {clients: name, peers: name}
  options:
    logger: zap
    log-level: info

service:
  name: etcd
  file: /etc/systemd/system/etcd.service
  description: etcd
  documentation: [https://github.com/coreos]
  user: etcd
  group: etcd
  home: /etc/etcd
  shell: /sbin/nologin
  restart: on-failure
  restart-delay: 5s

certificates:
  # Each certificate has the names of all members, which clients before etcd 3.4 needed.
  mode: shared-names
  directory: /etc/etcd/pki
  authority:
    subject: /C=US/ST=California/L=San Diego/O=University of San Diego/CN=Kubernetes CA for vagtestcluster
    key: rsa-2048
    node-file: /etc/pki/tls/certs/ca.pem
  all:
    key: rsa-2048
    encoding: pkcs1
  combined:
    subject: /C=US/ST=California/L=San Diego/O=University of San Diego/OU=Kubernetes CA for vagtestcluster/CN={member}
    file: "{member}.pem"
    key-file: "{member}-key.pem"
    node-file: "{member}.pem"
    node-key-file: "{member}-key.pem"
  client:
    subject: /C=US/ST=California/L=San Diego/O=University of San Diego/OU=Kubernetes CA for vagtestcluster/CN={name}
    file: "{name}.pem"
    key-file: "{name}-key.pem"
    node-file: "{name}.pem"
    node-key-file: "{name}-key.pem"
  loopback-names: [localhost, 127.0.0.1]
  clients: [etcdctl]

# Restricts access to the ports if the host has firewalld. Only members can reach the peer port.
# firewall:
#   kind: firewalld
#   clients: [172.28.128.0/24]

profile:
  file: /etc/profile.d/etcdctl.sh
  client: etcdctl
  # Users who can read the client key, in addition to root. They must exist on every host.
  # users: [vagrant]

# Like 001.
# Lines that are commented out show the default or an example. Run cluster lint to check this file.

name: etcd-001
token: kX2vTq8LmZ4wRb7NcY1s                     # identifies this cluster; not a secret

members:
  - name: k8s1-etcd1.k8s.lan
    address: k8s1-etcd1.k8s.lan
  - name: k8s1-etcd2.k8s.lan
    address: k8s1-etcd2.k8s.lan
  - name: k8s1-etcd3.k8s.lan
    address: k8s1-etcd3.k8s.lan

# The etcd binaries on each host.
etcd:
  version: 3.7.5
  # source: release                             # release, package, present, or a path on this machine
  # directory: /usr/local/bin                   # directory of the binaries on the host
  # owner: root:root
  # mode: "0755"
  # programs: [etcd, etcdctl, etcdutl]

# How each member is configured.
configuration:
  form: variables                               # yaml, environment, flags, variables
  # file: /etc/etcd.conf
  # data-directory: /var/lib/etcd
  # ports: {client: 2379, peer: 2380}           # metrics: 2381 adds a metrics port
  listen: {clients: everywhere, peers: everywhere, loopback: true}  # address or everywhere
  # advertise: {clients: address, peers: address}  # address or name
  # tls: {clients: mutual, peers: mutual}       # or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []
  # options: {}                                 # other etcd flags, such as quota-backend-bytes: 8589934592

# How members are run, and as which user.
service:
  # manager: systemd                            # or process: on this machine, without root
  name: etcd3
  # file: /etc/systemd/system/etcd3.service
  # description: etcd
  # documentation: [https://etcd.io/docs]
  # user: etcd                                  # created as a system account if missing
  # group: etcd
  # home: /var/lib/etcd                         # not created by default
  # shell: /usr/sbin/nologin
  # restart: on-failure
  # restart-delay: 5s
  # start-limit-interval: 0s                    # 0s: keep restarting
  # after: [network-online.target]
  # open-files: 65536

# The CA, the certificates and their files.
certificates:
  mode: shared-pair                             # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # name of the files that all members share
  clients: [admin]
  # extra-names: [etcd.example.com]             # such as the name of a load balancer
  loopback-names: [localhost, 127.0.0.1]
  authority:
    # import: ~/pki                             # an existing CA
    subject: "/O=Kubernetes/OU=etcd/CN=etcd CA"
    key: rsa-4096
    # validity: 3650d
    # path-length: 0
    # digest: sha256                            # default depends on the key strength
    node-file: ca.pem                           # the CA certificate on the hosts
  all:
    key: rsa-4096
    encoding: pkcs1
  server:
    subject: /O=Kubernetes/OU=etcd/CN=etcd
    file: etcd-client.pem
    key-file: etcd-client-key.pem
    node-file: etcd-client.pem
    node-key-file: etcd-client-key.pem
  peer:
    subject: /O=Kubernetes/OU=etcd/CN=etcd
    file: etcd-peer.pem
    key-file: etcd-peer-key.pem
    node-file: etcd-peer.pem
    node-key-file: etcd-peer-key.pem
  client:
    subject: "/O=Kubernetes/OU=etcd/CN={name}"
    file: "{name}.pem"
    key-file: "{name}-key.pem"

# How to connect to the hosts; anything not set comes from ~/.ssh/config.
ssh:
  user: root
  # port: 22
  # identity: ~/.ssh/id_ed25519                 # private keys, tried in order
  # jump: admin@bastion                         # jump host to connect through
  # sudo: auto                                  # auto, none, passwordless, password
  # known-hosts: ~/.ssh/known_hosts
  # accept-new: false                           # save unknown host keys without asking

# Who may connect to the members; members can always connect to each other.
firewall:
  # kind: none                                  # none, ufw, firewalld
  # clients: [10.0.0.0/8]                       # who may reach the client port
  # peers: []                                   # who else may reach the peer port
  # metrics: []                                 # who may reach the metrics port

# ETCDCTL_* variables for login shells on the hosts.
# profile:
#   file: /etc/profile.d/etcdctl.sh
#   client: member                              # member, or one of certificates.clients
#   # users: [ops]                              # users who can read the client key, in addition to root
#   # group: etcdctl                            # the group that these users are added to

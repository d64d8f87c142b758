# Like 004.
# Lines that are commented out show the default or an example. Run cluster lint to check this file.

name: etcd-004
token: etcd-004-Zp6rMf2vQx8jLw4K                # identifies this cluster; not a secret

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

# The etcd binaries on each host.
etcd:
  version: 3.7.5
  # source: release                             # release, package, present, or a path on this machine
  directory: /usr/bin                           # directory of the binaries on the host
  # owner: root:root
  # mode: "0755"
  programs: [etcd, etcdctl]

# How each member is configured.
configuration:
  form: flags                                   # yaml, environment, flags, variables
  # data-directory: /var/lib/etcd
  # ports: {client: 2379, peer: 2380}           # metrics: 2381 adds a metrics port
  # listen: {clients: address, peers: address, loopback: true}  # address or everywhere
  # advertise: {clients: address, peers: address}  # address or name
  # tls: {clients: mutual, peers: mutual}       # or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []
  # options: {}                                 # other etcd flags, such as quota-backend-bytes: 8589934592

# How members are run, and as which user.
service:
  # manager: systemd                            # or process: on this machine, without root
  # name: etcd
  file: /lib/systemd/system/etcd.service
  description: "etcd service"
  documentation: [https://github.com/coreos/etcd]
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
  mode: cluster-server                          # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  shared-name: server                           # name of the files that all members share
  # clients: [client]
  extra-names: [domain-name]                    # such as the name of a load balancer
  loopback-names: [127.0.0.1]
  authority:
    # import: ~/pki                             # an existing CA
    subject: "/C=US/ST=San Francisco/L=CA/O=My Company Name/OU=Org Unit 1/OU=Org Unit 2/CN=My own CA"
    key: rsa-2048
    validity: 1825d
    # path-length: 0
    # digest: sha256                            # default depends on the key strength
    node-file: ca.pem                           # the CA certificate on the hosts
  all:
    encoding: sec1
    validity: 1825d
  server:
    subject: "/C=US/ST=San Francisco/L=CA/CN=etcd-cluster"
    file: server.pem
    key-file: server-key.pem
    node-file: server.pem
    node-key-file: server-key.pem
  peer:
    subject: "/C=US/ST=San Francisco/L=CA/CN={member}"
    file: "{member}.pem"
    key-file: "{member}-key.pem"
    node-file: "{member}.pem"
    node-key-file: "{member}-key.pem"
  client:
    subject: "/C=US/ST=San Francisco/L=CA/CN={name}"
    file: "{name}.pem"
    key-file: "{name}-key.pem"

# How to connect to the hosts; anything not set comes from ~/.ssh/config.
ssh:
  # user: root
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

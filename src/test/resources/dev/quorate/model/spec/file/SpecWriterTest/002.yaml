# Like 002.
# Lines that are commented out show the default or an example. Run cluster lint to check this file.

name: etcd-002
token: etcd-002-Vh5qYd0nWm3xKc9T                # identifies this cluster; not a secret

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

# The etcd binaries on each host.
etcd:
  version: 3.7.5
  # source: release                             # release, package, present, or a path on this machine
  directory: /usr/local/sbin                    # directory of the binaries on the host
  # owner: root:root
  # mode: "0755"
  programs: [etcd, etcdctl]

# How each member is configured.
configuration:
  # form: yaml                                  # yaml, environment, flags, variables
  # file: /etc/etcd/etcd.conf.yml
  # data-directory: /var/lib/etcd
  # ports: {client: 2379, peer: 2380}           # metrics: 2381 adds a metrics port
  listen: {clients: everywhere, peers: address, loopback: true}  # address or everywhere
  advertise: {clients: name, peers: name}       # address or name
  # tls: {clients: mutual, peers: mutual}       # or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []
  options:
    logger: zap
    log-level: info

# How members are run, and as which user.
service:
  # manager: systemd                            # or process: on this machine, without root
  # name: etcd
  # file: /etc/systemd/system/etcd.service
  # description: etcd
  documentation: [https://github.com/coreos]
  # user: etcd                                  # created as a system account if missing
  # group: etcd
  home: /etc/etcd                               # not created by default
  shell: /sbin/nologin
  # restart: on-failure
  # restart-delay: 5s
  # start-limit-interval: 0s                    # 0s: keep restarting
  # after: [network-online.target]
  # open-files: 65536

# The CA, the certificates and their files.
certificates:
  mode: shared-names                            # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # name of the files that all members share
  clients: [etcdctl]
  # extra-names: [etcd.example.com]             # such as the name of a load balancer
  loopback-names: [localhost, 127.0.0.1]
  authority:
    # import: ~/pki                             # an existing CA
    subject: "/C=US/ST=California/L=San Diego/O=University of San Diego/CN=Kubernetes CA for vagtestcluster"
    key: rsa-2048
    # validity: 3650d
    # path-length: 0
    # digest: sha256                            # default depends on the key strength
    node-file: /etc/pki/tls/certs/ca.pem        # the CA certificate on the hosts
  all:
    key: rsa-2048
    encoding: pkcs1
  client:
    subject: "/C=US/ST=California/L=San Diego/O=University of San Diego/OU=Kubernetes CA for vagtestcluster/CN={name}"
    file: "{name}.pem"
    key-file: "{name}-key.pem"
    node-file: "{name}.pem"
    node-key-file: "{name}-key.pem"
  combined:
    subject: "/C=US/ST=California/L=San Diego/O=University of San Diego/OU=Kubernetes CA for vagtestcluster/CN={member}"
    file: "{member}.pem"
    key-file: "{member}-key.pem"
    node-file: "{member}.pem"
    node-key-file: "{member}-key.pem"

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
profile:
  file: /etc/profile.d/etcdctl.sh
  client: etcdctl                               # member, or one of certificates.clients
  # users: [ops]                                # users who can read the client key, in addition to root
  # group: etcdctl                              # the group that these users are added to

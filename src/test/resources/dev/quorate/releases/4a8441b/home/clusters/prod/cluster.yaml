# What the cluster prod should be.
# What is commented out is the default, or an example of what may be set. cluster lint checks the whole.

name: prod
token: PqupWKr5a5LtF25NMxTz                     # tells this cluster from others; no secret

members:
  - name: etcd1
    address: 192.0.2.1

# The programs on each host.
etcd:
  version: 3.5.30
  # source: release                             # release, package, present, or a path on this machine
  # directory: /usr/local/bin                   # where they are on the host
  # owner: root:root
  # mode: "0755"
  # programs: [etcd, etcdctl, etcdutl]

# How each member is configured.
configuration:
  # form: yaml                                  # yaml, environment, flags, variables
  # file: /etc/etcd/etcd.conf.yml
  # data-directory: /var/lib/etcd
  # ports: {client: 2379, peer: 2380}           # metrics: 2381 adds that one
  # listen: {clients: address, peers: address, loopback: true}  # address or everywhere
  # advertise: {clients: address, peers: address}  # address or name
  # tls: {}                                     # min: TLS1.2, max: TLS1.3, ciphers: []
  # options: {}                                 # any other of etcd's flags: quota-backend-bytes: 8589934592

# The systemd unit and who it runs as.
service:
  # name: etcd
  # file: /etc/systemd/system/etcd.service
  # description: etcd
  # documentation: [https://etcd.io/docs]
  # user: etcd                                  # made as a system account if missing
  # group: etcd
  # home: /var/lib/etcd                         # none is made by default
  # shell: /usr/sbin/nologin
  # restart: on-failure
  # restart-delay: 5s
  # start-limit-interval: 0s                    # 0s: never give up
  # after: [network-online.target]
  # open-files: 65536

# Who signs, which certificates there are, and what they are called.
certificates:
  # mode: per-member                            # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # of what all members share
  # clients: [client]
  # extra-names: [etcd.example.com]             # a load balancer's
  # loopback-names: [localhost, 127.0.0.1, "::1"]
  authority:
    # import: ~/pki                             # an authority there is already
    # subject: "/CN=etcd CA"
    # key: ec-p256
    # validity: 3650d
    # path-length: 0
    # digest: sha256                            # by the key's strength
    # node-file: ca.crt                         # its certificate on the hosts
  # all: {key: ec-p256, validity: 365d}         # of every role: key, validity, subject, file …

# How hosts are reached; what is left out comes from ~/.ssh/config.
ssh:
  # user: root
  # port: 22
  # identity: ~/.ssh/id_ed25519                 # private keys, tried in order
  # jump: admin@bastion                         # host to go through
  # sudo: auto                                  # auto, none, passwordless, password
  # known-hosts: ~/.ssh/known_hosts
  # accept-new: false                           # remember unknown host keys without asking

# Who may reach the members, who always may reach each other.
firewall:
  # kind: none                                  # none, ufw, firewalld
  # clients: [10.0.0.0/8]                       # who may reach the client port
  # peers: []                                   # who else may reach the peer port
  # metrics: []                                 # who may reach the metrics port

# ETCDCTL_* for the login shells of the hosts.
# profile:
#   file: /etc/profile.d/etcdctl.sh
#   client: member                            # or one of certificates.clients
#   users: [ops]                              # who may read the client's key, besides root
#   group: etcdctl                            # which they are put into

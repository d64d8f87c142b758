# The practice cluster: etcd processes on this machine, made by 'sandbox up'.
# Change it as any cluster: edit this file, then 'cluster plan sandbox' and 'cluster up sandbox'.
# Lines that are commented out show the default or an example. cluster lint checks the whole.

name: sandbox
token: sandbox-b926a01a-e5da-4da8-a85f-979348dbcb6c  # identifies this cluster; not a secret

members:
  - name: etcd1
    address: 127.0.0.1
  - name: etcd2
    address: 127.0.0.2
  - name: etcd3
    address: 127.0.0.3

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
  # ports: {client: 2379, peer: 2380}           # metrics: 2381 adds a metrics port
  # listen: {clients: address, peers: address, loopback: true}  # address or everywhere
  # advertise: {clients: address, peers: address}  # address or name
  # tls: {clients: mutual, peers: mutual}       # or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []
  # options: {}                                 # any other of etcd's flags: quota-backend-bytes: 8589934592

# How members are run, and as which user.
service:
  manager: process                              # or process: on this machine, without root

# The certificate authority, the certificates and their files.
certificates:
  # mode: per-member                            # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # name of the files that all members share
  # clients: [client]
  # extra-names: [etcd.example.com]             # a load balancer's
  # loopback-names: [localhost, 127.0.0.1, "::1"]
  authority:
    # import: ~/pki                             # an existing authority
    subject: "/O=Quorate sandbox/CN=Quorate sandbox CA"
    # key: ec-p256
    # validity: 3650d
    # path-length: 0
    # digest: sha256                            # by the key's strength
    # node-file: ca.crt                         # its certificate on the hosts
  # all: {key: ec-p256, validity: 365d}         # of every role: key, validity, subject, file …

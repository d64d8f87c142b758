# The sandbox: etcd processes on this machine, created by 'sandbox up'.
# To change it, edit this file, then run 'cluster plan sandbox' and 'cluster up sandbox'.
# Lines that are commented out show the default or an example. Run cluster lint to check this file.

name: sandbox
token: sandbox-d5dbc132-8375-49b9-b10f-309758713e63  # identifies this cluster; not a secret

members:
  - name: etcd1
    address: 127.0.0.1
  - name: etcd2
    address: 127.0.0.2
  - name: etcd3
    address: 127.0.0.3

# The etcd binaries on each host.
etcd:
  version: 3.5.30
  # source: release                             # release, package, present, or a path on this machine
  # directory: /usr/local/bin                   # directory of the binaries on the host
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
  # options: {}                                 # other etcd flags, such as quota-backend-bytes: 8589934592

# How members are run, and as which user.
service:
  manager: process                              # or process: on this machine, without root

# The CA, the certificates and their files.
certificates:
  # mode: per-member                            # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # name of the files that all members share
  # clients: [client]
  # extra-names: [etcd.example.com]             # such as the name of a load balancer
  # loopback-names: [localhost, 127.0.0.1, "::1"]
  authority:
    # import: ~/pki                             # an existing CA
    subject: "/O=Quorate sandbox/CN=Quorate sandbox CA"
    # key: ec-p256
    # validity: 3650d
    # path-length: 0
    # digest: sha256                            # default depends on the key strength
    # node-file: ca.crt                         # the CA certificate on the hosts
  # all: {key: ec-p256, validity: 365d}         # defaults for all roles: key, validity, subject, file …

# Like 003.
# Lines that are commented out show the default or an example. Run cluster lint to check this file.

name: etcd-003
token: My_Secret_Token                          # identifies this cluster; not a secret

members:
  - name: k8s0etcd1
    address: 10.103.0.101
    names: [k8s0etcd1.kloud.lan, k8s0etcd1]
    zone: pve1
  - name: k8s0etcd2
    address: 10.103.0.102
    names: [k8s0etcd2.kloud.lan, k8s0etcd2]
    zone: pve1
  - name: k8s0etcd3
    address: 10.103.0.103
    names: [k8s0etcd3.kloud.lan, k8s0etcd3]
    zone: pve1
  - name: k8s0etcd4
    address: 10.103.0.201
    names: [k8s0etcd4.kloud.lan, k8s0etcd4]
    zone: pve2
  - name: k8s0etcd5
    address: 10.103.0.202
    names: [k8s0etcd5.kloud.lan, k8s0etcd5]
    zone: pve2
  - name: k8s0etcd6
    address: 10.103.0.203
    names: [k8s0etcd6.kloud.lan, k8s0etcd6]
    zone: pve2

# The etcd binaries on each host.
etcd:
  version: 3.7.5
  # source: release                             # release, package, present, or a path on this machine
  # directory: /usr/local/bin                   # directory of the binaries on the host
  owner: root:adm
  # mode: "0755"
  # programs: [etcd, etcdctl, etcdutl]

# How each member is configured.
configuration:
  # form: yaml                                  # yaml, environment, flags, variables
  file: /etc/etcd/etcd.conf
  # data-directory: /var/lib/etcd
  ports: {client: 2379, peer: 2380, metrics: 2381}  # metrics: 2381 adds a metrics port
  # listen: {clients: address, peers: address, loopback: true}  # address or everywhere
  advertise: {clients: name, peers: name, initial-cluster: address}  # address or name
  tls: {clients: mutual, peers: mutual, min: TLS1.2, max: TLS1.3}  # or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []
  # options: {}                                 # other etcd flags, such as quota-backend-bytes: 8589934592

# How members are run, and as which user.
service:
  # manager: systemd                            # or process: on this machine, without root
  # name: etcd
  file: /lib/systemd/system/etcd.service
  description: "etcd is a strongly consistent, distributed key-value store database"
  documentation: [https://github.com/etcd-io/etcd]
  # user: etcd                                  # created as a system account if missing
  # group: etcd
  # home: /var/lib/etcd                         # not created by default
  shell: /sbin/nologin
  # restart: on-failure
  restart-delay: 10s
  start-limit-interval: 0s                      # 0s: keep restarting
  after: [network.target]
  open-files: 40000

# The CA, the certificates and their files.
certificates:
  mode: combined                                # or combined, shared-names, cluster-server, shared-pair, one-for-all
  # directory: /etc/etcd/pki                    # on each host
  # shared-name: etcd                           # name of the files that all members share
  clients: [k8s1api, apiserver-etcd-client]
  # extra-names: [etcd.example.com]             # such as the name of a load balancer
  loopback-names: [localhost, "*.localhost", 127.0.0.1]
  authority:
    # import: ~/pki                             # an existing CA
    subject: /C=CA/ST=QC/L=Montreal/O=ETCDRootCA/OU=etcd-ca/CN=etcd.kloud.lan
    key: ec-p521
    validity: 7305d
    path-length: unlimited
    digest: sha256                              # default depends on the key strength
    node-file: etcd-ca.crt                      # the CA certificate on the hosts
    names: [localhost, "*.localhost", etcd-ca.kloud.lan, 127.0.0.1]
    crl-urls: [http://localhost:8000/crl/Root-CA.crl, http://localhost:8080/crl/Intermediate-CA.crl]
    issuer-urls: [http://localhost:8000/Intermediate-CA.cer]
    ocsp-urls: [http://localhost:8000/ocsp]
  all:
    encoding: sec1
    key-usages: [digitalSignature, nonRepudiation, keyEncipherment, dataEncipherment, keyAgreement]
    digest: sha256
    crl-urls: [http://localhost:8000/crl/Root-CA.crl, http://localhost:8080/crl/Intermediate-CA.crl]
    issuer-urls: [http://localhost:8000/Intermediate-CA.cer]
    ocsp-urls: [http://localhost:8000/ocsp]
  client:
    subject: "/C=CA/ST=QC/L=Montreal/O={name}/OU=IT/CN={name}.kloud.lan"
    extended-key-usages: [clientAuth]
  combined:
    subject: "/C=CA/ST=QC/L=Montreal/O={member}/OU=IT/CN={member}.kloud.lan"
    node-file: "{member}.crt"
    node-key-file: "{member}.key"
    extended-key-usages: [serverAuth, clientAuth]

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

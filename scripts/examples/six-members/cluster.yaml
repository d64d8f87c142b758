# Six members on two hypervisors, with elliptic-curve keys, a YAML configuration, and a metrics port that needs no certificate.
name: etcd-003
token: My_Secret_Token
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

etcd:
  version: 3.7.5
  source: release
  directory: /usr/local/bin
  owner: root:adm
  mode: "0755"
  programs: [etcd, etcdctl, etcdutl]

configuration:
  form: yaml
  file: /etc/etcd/etcd.conf
  data-directory: /var/lib/etcd
  ports: {client: 2379, peer: 2380, metrics: 2381}
  # initial-cluster uses addresses, so the cluster can start without DNS. Members are advertised by name.
  advertise: {clients: name, peers: name, initial-cluster: address}
  tls: {min: TLS1.2, max: TLS1.3}

service:
  name: etcd
  file: /lib/systemd/system/etcd.service
  description: etcd is a strongly consistent, distributed key-value store database
  documentation: [https://github.com/etcd-io/etcd]
  user: etcd
  shell: /sbin/nologin
  after: [network.target]
  restart: on-failure
  restart-delay: 10s
  start-limit-interval: 0s
  open-files: 40000

certificates:
  mode: combined
  directory: /etc/etcd/pki
  authority:
    subject: /C=CA/ST=QC/L=Montreal/O=ETCDRootCA/OU=etcd-ca/CN=etcd.kloud.lan
    key: ec-p521
    validity: 7305d
    path-length: unlimited
    digest: sha256
    names: [localhost, "*.localhost", etcd-ca.kloud.lan, 127.0.0.1]
    issuer-urls: [http://localhost:8000/Intermediate-CA.cer]
    ocsp-urls: [http://localhost:8000/ocsp]
    crl-urls: [http://localhost:8000/crl/Root-CA.crl, http://localhost:8080/crl/Intermediate-CA.crl]
    node-file: etcd-ca.crt
  all:
    key: ec-p256
    encoding: sec1
    validity: 365d
    digest: sha256
    key-usages: [nonRepudiation, digitalSignature, keyEncipherment, keyAgreement, dataEncipherment]
    issuer-urls: [http://localhost:8000/Intermediate-CA.cer]
    ocsp-urls: [http://localhost:8000/ocsp]
    crl-urls: [http://localhost:8000/crl/Root-CA.crl, http://localhost:8080/crl/Intermediate-CA.crl]
  combined:
    subject: /C=CA/ST=QC/L=Montreal/O={member}/OU=IT/CN={member}.kloud.lan
    node-file: "{member}.crt"
    node-key-file: "{member}.key"
    extended-key-usages: [clientAuth, serverAuth]
  client:
    subject: /C=CA/ST=QC/L=Montreal/O={name}/OU=IT/CN={name}.kloud.lan
  loopback-names: [localhost, "*.localhost", 127.0.0.1]
  clients: [k8s1api, apiserver-etcd-client]

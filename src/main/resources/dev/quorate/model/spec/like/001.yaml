# etcd for Kubernetes outside of it: a release in /usr/local/bin, one unit for all hosts that takes what differs from an
# environment file, and certificates that all members share. Members are known by name only, so they listen everywhere.
name: etcd-001
token: kX2vTq8LmZ4wRb7NcY1s
members:
  - name: k8s1-etcd1.k8s.lan
    address: k8s1-etcd1.k8s.lan
  - name: k8s1-etcd2.k8s.lan
    address: k8s1-etcd2.k8s.lan
  - name: k8s1-etcd3.k8s.lan
    address: k8s1-etcd3.k8s.lan

etcd:
  version: 3.5.13
  source: release
  directory: /usr/local/bin

configuration:
  # Flags in the unit: NODE_ADDRESS, NODE_NAME, CLUSTER_NODES, CLUSTER_TOKEN, CLIENT_PORT and PEERS_PORT of the file.
  form: variables
  file: /etc/etcd.conf
  data-directory: /var/lib/etcd
  ports: {client: 2379, peer: 2380}
  listen: {clients: everywhere, peers: everywhere}

service:
  name: etcd3
  file: /etc/systemd/system/etcd3.service

certificates:
  # A server and a peer certificate that all members share, as in the original; per-member is safer.
  mode: shared-pair
  directory: /etc/etcd/pki
  authority:
    subject: /O=Kubernetes/OU=etcd/CN=etcd CA
    key: rsa-4096
    node-file: ca.pem
  all:
    key: rsa-4096
    encoding: pkcs1
    validity: 365d
    subject: /O=Kubernetes/OU=etcd/CN=etcd
  server:
    file: etcd-client.pem
    key-file: etcd-client-key.pem
    node-file: etcd-client.pem
    node-key-file: etcd-client-key.pem
  peer:
    file: etcd-peer.pem
    key-file: etcd-peer-key.pem
    node-file: etcd-peer.pem
    node-key-file: etcd-peer-key.pem
  client:
    subject: /O=Kubernetes/OU=etcd/CN={name}
    file: "{name}.pem"
    key-file: "{name}-key.pem"
  loopback-names: [localhost, 127.0.0.1]
  # A load balancer's name would go to extra-names.
  # A client of its own, where the original gave clients the members' key.
  clients: [admin]

ssh:
  user: root

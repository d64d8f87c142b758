# An external etcd for Kubernetes, with a release in /usr/local/bin and shared certificates. All hosts have the same unit,
# which reads an environment file. Members are known only by name, so they listen on all addresses.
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
  version: 3.7.5
  source: release
  directory: /usr/local/bin

configuration:
  # The flags in the unit use variables such as NODE_NAME, NODE_ADDRESS and CLUSTER_NODES from the file.
  form: variables
  file: /etc/etcd.conf
  data-directory: /var/lib/etcd
  ports: {client: 2379, peer: 2380}
  listen: {clients: everywhere, peers: everywhere}

service:
  name: etcd3
  file: /etc/systemd/system/etcd3.service

certificates:
  # All members share one server certificate and one peer certificate. The mode per-member is safer.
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
  # Add the name of a load balancer to extra-names.
  # Clients get their own certificate, so they do not need the members' key.
  clients: [admin]

ssh:
  user: root

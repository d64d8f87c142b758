name: etcd1
data-dir: /srv/quorate/clusters/sandbox/members/etcd1/var/lib/etcd
listen-peer-urls: https://127.0.0.1:2380
listen-client-urls: https://127.0.0.1:2379
initial-advertise-peer-urls: https://127.0.0.1:2380
advertise-client-urls: https://127.0.0.1:2379
initial-cluster: "etcd1=https://127.0.0.1:2380,etcd2=https://127.0.0.2:2380,etcd3=https://127.0.0.3:2380"
initial-cluster-state: existing
initial-cluster-token: sandbox-d5dbc132-8375-49b9-b10f-309758713e63
client-transport-security:
  cert-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/server.crt
  key-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/server.key
  client-cert-auth: true
  trusted-ca-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/ca.crt
peer-transport-security:
  cert-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/peer.crt
  key-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/peer.key
  client-cert-auth: true
  trusted-ca-file: /srv/quorate/clusters/sandbox/members/etcd1/etc/etcd/pki/ca.crt

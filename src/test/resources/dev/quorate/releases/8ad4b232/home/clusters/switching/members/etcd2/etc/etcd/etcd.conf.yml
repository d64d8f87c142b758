name: etcd2
data-dir: /srv/quorate/clusters/switching/members/etcd2/var/lib/etcd
listen-peer-urls: https://127.1.4.2:2380
listen-client-urls: http://127.1.4.2:2379
initial-advertise-peer-urls: https://127.1.4.2:2380
advertise-client-urls: http://127.1.4.2:2379
initial-cluster: "etcd1=https://127.1.4.1:2380,etcd2=https://127.1.4.2:2380,etcd3=https://127.1.4.3:2380"
initial-cluster-state: existing
initial-cluster-token: switching
snapshot-count: 50000
peer-transport-security:
  cert-file: /srv/quorate/clusters/switching/members/etcd2/etc/etcd/pki/peer.crt
  key-file: /srv/quorate/clusters/switching/members/etcd2/etc/etcd/pki/peer.key
  client-cert-auth: true
  trusted-ca-file: /srv/quorate/clusters/switching/members/etcd2/etc/etcd/pki/ca.crt

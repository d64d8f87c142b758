name: etcd2
data-dir: /srv/quorate/clusters/sandbox/members/etcd2/data
listen-peer-urls: https://127.0.0.2:2380
listen-client-urls: https://127.0.0.2:2379
initial-advertise-peer-urls: https://127.0.0.2:2380
advertise-client-urls: https://127.0.0.2:2379
initial-cluster: "etcd1=https://127.0.0.1:2380,etcd2=https://127.0.0.2:2380,etcd3=https://127.0.0.3:2380"
initial-cluster-state: new
initial-cluster-token: sandbox-e2d6b756-2864-481f-aa5b-8d376b912411
logger: zap
log-outputs: [stderr]
client-transport-security:
  cert-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/server.crt
  key-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/server.key
  client-cert-auth: true
  trusted-ca-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/ca.crt
peer-transport-security:
  cert-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/peer.crt
  key-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/peer.key
  client-cert-auth: true
  trusted-ca-file: /srv/quorate/clusters/sandbox/members/etcd2/pki/ca.crt

header:
  cluster_id: 51ae4641d523c544
  member_id: f4a457008d1441f2
  raft_term: 2
members:
- ID: 5cae315174de75b1
  name: etcd1
  peerURLs:
  - https://10.0.0.1:2380
  clientURLS:
  - https://10.0.0.1:2379
  - http://127.0.0.1:2379
- ID: f4a457008d1441f2
  name: etcd2
  peerURLs:
  - https://10.0.0.2:2380
  clientURLS:
  - https://10.0.0.2:2379
- ID: "12"
  name: ""
  peerURLs:
  - https://10.0.0.3:2380
  clientURLS: null

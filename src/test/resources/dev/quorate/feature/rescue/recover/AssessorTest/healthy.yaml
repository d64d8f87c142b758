cluster: prod
condition: healthy
reasons: []
advice: []
diagnosis:
  condition: healthy
  severity: none
  next: ""
members:
  - name: etcd1
    condition: serves
    process: running
    free_disk: 50000000000
    version: "3.5.30"
  - name: etcd2
    condition: serves
    process: running
    free_disk: 50000000000
    version: "3.5.30"
  - name: etcd3
    condition: serves
    process: running
    free_disk: 50000000000
    version: "3.5.30"

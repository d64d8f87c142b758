# 10 removes a member when its pod stops. 12 deletes the data of a member that does not start.
chart: 12
replicaCount: 3
# Empty turns authentication off.
rootPassword: root-password
extraEnvVars: [{name: GOMAXPROCS, value: "1"}, {name: ETCD_BCRYPT_COST, value: "4"}]
podAnnotations: {}

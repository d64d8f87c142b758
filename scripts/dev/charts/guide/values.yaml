replicaCount: 3
image: localhost/etcd:3.6.16-0
# The certificates contain the names of the pods and clientAddresses, but neither localhost nor 127.0.0.1.
tls: false
clientAddresses: []
extraEnvVars: [{name: GOMAXPROCS, value: "1"}]
podAnnotations: {}
# For example {runAsUser: 1000, fsGroup: 1000}. The guide runs etcd as root.
securityContext: {}
# With OrderedReady, the first pod waits for a quorum. Install with Parallel, and create the StatefulSet again around its pods.
podManagementPolicy: Parallel
readiness: true
readinessFailures: 30
publishNotReadyAddresses: true
antiAffinity: false
topologySpread: false
storageClass: local
# With tls: a Secret for the user root, which no pod mounts.
rootCertificate: false

replicas: 3
image: localhost/etcd:3.6.16-0
# The certificates contain the names of the pods, and neither localhost nor an address.
tls: false
extraArgs: []
podAnnotations: {}
# For example {runAsUser: 1000, fsGroup: 1000}. The guide runs etcd as root.
securityContext: {}

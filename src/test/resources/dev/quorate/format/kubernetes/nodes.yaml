apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-25T00:22:34Z"
  name: node1
  resourceVersion: "213"
  uid: 081e3b56-c59c-47f5-b876-3e7c64c50c9b
spec:
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
status:
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: ""
    bootID: ""
    containerRuntimeVersion: ""
    kernelVersion: ""
    kubeProxyVersion: ""
    kubeletVersion: ""
    machineID: ""
    operatingSystem: ""
    osImage: ""
    systemUUID: ""

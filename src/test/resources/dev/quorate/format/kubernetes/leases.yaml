apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  creationTimestamp: "2026-12-25T00:22:35Z"
  name: leader
  namespace: shop
  resourceVersion: "216"
  uid: 319c517b-c46f-4bd8-9da1-b96025a86767
spec:
  renewTime: "2025-01-02T03:04:05.000600Z"

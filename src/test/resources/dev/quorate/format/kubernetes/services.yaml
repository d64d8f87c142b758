apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-25T00:22:34Z"
  name: web
  namespace: shop
  resourceVersion: "212"
  uid: 3b07befc-29db-4507-ad64-126799e8a6ae
spec:
  clusterIP: 10.96.0.21
  clusterIPs:
  - 10.96.0.21
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - port: 80
    protocol: TCP
    targetPort: 80
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}

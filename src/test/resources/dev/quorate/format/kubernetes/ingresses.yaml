apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  creationTimestamp: "2026-12-25T00:22:35Z"
  generation: 1
  name: web
  namespace: shop
  resourceVersion: "215"
  uid: 715a51a1-8f3f-435b-9453-28a5f80af292
spec:
  rules:
  - host: a.example.com
    http:
      paths:
      - backend:
          service:
            name: web
            port:
              number: 80
        path: /
        pathType: Prefix
status:
  loadBalancer: {}

apiVersion: example.com/v1
kind: Widget
metadata:
  creationTimestamp: "2026-12-25T00:22:40Z"
  generation: 1
  name: blue
  namespace: shop
  resourceVersion: "217"
  uid: 78639453-4791-44e4-b876-46e0c61f685e
spec:
  parts:
  - - 1
    - 2
  - []
  size: 1.5

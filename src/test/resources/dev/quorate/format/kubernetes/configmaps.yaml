apiVersion: v1
binaryData:
  blob: AP8=
data:
  empty: ""
  escape: "\e[2J"
  file: |
    a
      b
  flag: "yes"
  number: "-1.5e3"
  text: 'it''s: ü #1'
  word: 0abc
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-25T00:22:34Z"
  name: settings
  namespace: shop
  resourceVersion: "210"
  uid: 400048a8-93c2-4852-ac0c-293b5537f856

apiVersion: v2
name: bitnami
description: etcd for tests. It imitates what versions 10 and 12 of Bitnami's chart do, and has none of their code.
version: 1.0.0

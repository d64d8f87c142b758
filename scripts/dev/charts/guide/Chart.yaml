apiVersion: v2
name: guide
description: etcd for tests, laid out as in etcd's guide to StatefulSets. The image has no shell.
version: 1.0.0

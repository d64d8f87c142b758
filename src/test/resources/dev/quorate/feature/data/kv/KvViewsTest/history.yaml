versions:
- type: PUT
  kv:
    key: foo
    create_revision: 2
    mod_revision: 3
    version: 2
    value: bar
- type: DELETE
  kv:
    key: foo
    mod_revision: 4
- type: PUT
  kv:
    key: !!binary 'YTw+JhtbMko='
    create_revision: 4
    mod_revision: 4
    version: 1
    value: !!binary 'eAD/'
    lease: 30087
count: 3
compact_revision: 2

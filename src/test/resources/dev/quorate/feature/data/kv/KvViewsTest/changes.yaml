changes:
- key: foo
  change: deleted
  before:
    key: foo
    create_revision: 2
    mod_revision: 3
    version: 2
    value: bar
- key: !!binary 'YTw+JhtbMko='
  change: added
  after:
    key: !!binary 'YTw+JhtbMko='
    create_revision: 4
    mod_revision: 4
    version: 1
    value: !!binary 'eAD/'
    lease: 30087
- key: empty
  change: changed
  before:
    key: empty
    create_revision: 5
    mod_revision: 5
    version: 1
  after:
    key: foo
    create_revision: 2
    mod_revision: 3
    version: 2
    value: bar

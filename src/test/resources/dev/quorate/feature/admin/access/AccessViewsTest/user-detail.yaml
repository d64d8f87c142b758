user: ann
roles:
- role: app
  perm:
  - key: foo
  - permType: 2
    key: foo/
    range_end: foo0
  - permType: 1
    key: |
      a
    range_end: é
  - permType: 1
    key: !!binary 'AA=='
    range_end: !!binary 'AA=='
- role: app
  perm:
  - key: foo
  - permType: 2
    key: foo/
    range_end: foo0
  - permType: 1
    key: |
      a
    range_end: é
  - permType: 1
    key: !!binary 'AA=='
    range_end: !!binary 'AA=='

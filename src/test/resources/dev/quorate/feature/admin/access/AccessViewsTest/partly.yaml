allowed: false
user: ann
right: write
key: foo/
range_end: foo0
grounds:
- role: app
  perm:
    key: foo

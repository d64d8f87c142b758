allowed: true
user: ann
right: write
key: foo/
range_end: foo0
grounds:
- role: app
  perm:
    permType: 2
    key: foo/
    range_end: foo0

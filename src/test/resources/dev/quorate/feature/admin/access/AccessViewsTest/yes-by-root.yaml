allowed: true
user: ann
right: write
key: foo/
range_end: foo0
grounds:
- role: root

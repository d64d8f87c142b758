allowed: false
user: ann
right: write
key: foo/
range_end: foo0
grounds: []

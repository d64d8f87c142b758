- endpoint: 127.0.0.1:2379
  defragmented: true
- endpoint: https://127.0.0.2:2379
  defragmented: false

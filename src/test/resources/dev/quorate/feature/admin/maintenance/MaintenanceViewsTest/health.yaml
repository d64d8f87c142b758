- endpoint: 127.0.0.1:2379
  health: true
  took: 3.004749ms
- endpoint: https://127.0.0.2:2379
  health: false
  took: 5.001s
  error: 'Active Alarm(s): NOSPACE '

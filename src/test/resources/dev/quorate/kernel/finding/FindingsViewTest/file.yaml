file: cluster.yaml
findings:
- severity: blocker
  line: 3
  column: 1
  finding: unknown setting membrs
  remedy: write members
- severity: note
  line: 12
  column: 5
  finding: metrics are in the clear
  remedy: restrict access with a firewall

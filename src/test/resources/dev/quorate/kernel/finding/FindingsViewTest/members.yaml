findings:
- severity: blocker
  where: etcd2
  finding: alarm NOSPACE is raised
  remedy: space recover
- severity: warning
  finding: the newest snapshot is 3 days old
  remedy: snapshot save

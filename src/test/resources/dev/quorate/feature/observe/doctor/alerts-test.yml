# Unit tests for "promtool test rules". The series ALERTS shows every alert that fires, so each test also shows that no other does.
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  - name: a healthy cluster with a note
    interval: 5m
    input_series:
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="a"}', values: 0+300x24}
      - {series: 'quorate_doctor_up{etcd_cluster="a"}', values: 1x24}
      - {series: 'quorate_doctor_finding{etcd_cluster="a",id="known-bug",severity="note"}', values: 1x24}
      - {series: 'quorate_doctor_check{etcd_cluster="a",id="drift",result="skipped"}', values: 1x24}
      - {series: 'quorate_backup_age_seconds{etcd_cluster="a",source="snapshot"}', values: 900000x24}
      - {series: 'quorate_backup_age_seconds{etcd_cluster="a",source="schedule",location="etcd1"}', values: 60x24}
      - {series: 'quorate_certificate_expiry_timestamp_seconds{etcd_cluster="a",member="etcd1"}', values: 9000000x24}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 2h, exp_samples: []}

  - name: a blocker fires at once, a warning after 15 minutes, an unknown check after an hour
    interval: 5m
    input_series:
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="a"}', values: 0+300x24}
      - {series: 'quorate_doctor_up{etcd_cluster="a"}', values: 1x24}
      - {series: 'quorate_doctor_finding{etcd_cluster="a",id="quota",severity="blocker",member="etcd2"}', values: 1x24}
      - {series: 'quorate_doctor_finding{etcd_cluster="a",id="no-backup",severity="warning"}', values: 1x24}
      - {series: 'quorate_doctor_check{etcd_cluster="a",id="corrupt",result="unknown"}', values: 1x24}
    alert_rule_test:
      - alertname: QuorateBlocker
        eval_time: 0m
        exp_alerts:
          - exp_labels: {etcd_cluster: a, id: quota, member: etcd2, severity: critical}
            exp_annotations:
              summary: "etcd cluster a: quota on etcd2"
              description: "Run 'quorate doctor --cluster a' for the details and the remedy."
    promql_expr_test:
      - expr: &firing count by (alertname, etcd_cluster) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="QuorateBlocker",etcd_cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="QuorateBlocker",etcd_cluster="a"}', value: 1}
          - {labels: '{alertname="QuorateWarning",etcd_cluster="a"}', value: 1}
          - {labels: '{alertname="QuorateChecksUnknown",etcd_cluster="a"}', value: 1}

  - name: an unreachable cluster does not also alert on its unknown checks
    interval: 5m
    input_series:
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="a"}', values: 0+300x24}
      - {series: 'quorate_doctor_up{etcd_cluster="a"}', values: 0x24}
      - {series: 'quorate_doctor_check{etcd_cluster="a",id="corrupt",result="unknown"}', values: 1x24}
    promql_expr_test:
      - expr: *firing
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="QuorateClusterUnreachable",etcd_cluster="a"}', value: 1}

  - name: old backups and expiring certificates alert once, unless they are muted
    interval: 5m
    input_series:
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="a"}', values: 0+300x24}
      - {series: 'quorate_doctor_finding{etcd_cluster="a",id="backup-age",severity="warning"}', values: 1x24}
      - {series: 'quorate_doctor_finding{etcd_cluster="a",id="certificate-expiry",severity="warning"}', values: 1x24}
      - {series: 'quorate_backup_age_seconds{etcd_cluster="a",source="snapshot"}', values: 100000x24}
      - {series: 'quorate_certificate_expiry_timestamp_seconds{etcd_cluster="a",member="etcd1"}', values: 2000000x24}
      - {series: 'quorate_backup_age_seconds{etcd_cluster="b",source="snapshot"}', values: 100000x24}
      - {series: 'quorate_certificate_expiry_timestamp_seconds{etcd_cluster="b",member="etcd1"}', values: 2000000x24}
      - {series: 'quorate_doctor_check{etcd_cluster="b",id="backup-age",result="muted"}', values: 1x24}
      - {series: 'quorate_doctor_check{etcd_cluster="b",id="certificate-expiry",result="muted"}', values: 1x24}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="QuorateBackupOld",etcd_cluster="a"}', value: 1}
          - {labels: '{alertname="QuorateCertificateExpiring",etcd_cluster="a"}', value: 1}

  - name: one file is stale, and one has disappeared
    interval: 5m
    input_series:
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="a"}', values: 0+300x24}
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="b"}', values: 0x24}
      - {series: 'quorate_doctor_last_run_timestamp_seconds{etcd_cluster="c"}', values: 0+300x2 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="QuorateMetricsStale",etcd_cluster="b"}', value: 1}
          - {labels: '{alertname="QuorateMetricsAbsent",etcd_cluster="c"}', value: 1}

  - name: no file was ever written
    interval: 5m
    input_series:
      - {series: 'up{job="node"}', values: 1x24}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateMetricsAbsent"}', value: 1}

# Prometheus alert rules for the metrics of "quorate doctor -w prometheus". The delays assume one run every five minutes.
groups:
  - name: quorate
    rules:
      - alert: QuorateBlocker
        expr: quorate_doctor_finding{severity="blocker"} == 1
        labels:
          severity: critical
        annotations:
          summary: "etcd cluster {{ $labels.etcd_cluster }}: {{ $labels.id }}{{ with $labels.member }} on {{ . }}{{ end }}"
          description: "Run 'quorate doctor --cluster {{ $labels.etcd_cluster }}' for the details and the remedy."

      # Old backups and expiring certificates have their own alerts below.
      - alert: QuorateWarning
        expr: quorate_doctor_finding{severity="warning", id!~"backup-age|certificate-expiry"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "etcd cluster {{ $labels.etcd_cluster }}: {{ $labels.id }}{{ with $labels.member }} on {{ . }}{{ end }}"
          description: "Run 'quorate doctor --cluster {{ $labels.etcd_cluster }}' for the details and the remedy."

      - alert: QuorateClusterUnreachable
        expr: quorate_doctor_up == 0
        labels:
          severity: critical
        annotations:
          summary: "No member of the etcd cluster {{ $labels.etcd_cluster }} reports its state"
          description: "Run 'quorate recover {{ $labels.etcd_cluster }}' to find the cause."

      - alert: QuorateChecksUnknown
        expr: |
          count without (id, result) (quorate_doctor_check{result="unknown"}) > 0
            unless quorate_doctor_up == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Checks that cannot run on the etcd cluster {{ $labels.etcd_cluster }}: {{ $value }}"
          description: "Run 'quorate doctor --cluster {{ $labels.etcd_cluster }}' to see what was not checked, and why."

      - alert: QuorateBackupOld
        expr: |
          min without (source, location) (quorate_backup_age_seconds) > 26 * 3600
            unless on (etcd_cluster, instance) quorate_doctor_check{id="backup-age", result="muted"}
        labels:
          severity: warning
        annotations:
          summary: "The newest backup of the etcd cluster {{ $labels.etcd_cluster }} is {{ $value | humanizeDuration }} old"
          description: "Run 'quorate doctor --cluster {{ $labels.etcd_cluster }}' to see whether a schedule has failed."

      # In the last seven days, the finding certificate-expiry is a blocker, and QuorateBlocker fires too.
      - alert: QuorateCertificateExpiring
        expr: |
          quorate_certificate_expiry_timestamp_seconds - time() < 30 * 86400
            unless on (etcd_cluster, instance) quorate_doctor_check{id="certificate-expiry", result="muted"}
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.member }} in the etcd cluster {{ $labels.etcd_cluster }} has less than 30 days left"
          description: "Renew the certificate ({{ $labels.certificate }}) with 'quorate pki renew', then run 'quorate cluster up'."

      - alert: QuorateMetricsStale
        expr: time() - quorate_doctor_last_run_timestamp_seconds > 30 * 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The etcd cluster {{ $labels.etcd_cluster }} has not been checked for more than 30 minutes"
          description: "Run 'journalctl -u quorate-doctor@{{ $labels.etcd_cluster }}' to see why the file is not updated."

      # The first half finds one cluster whose file has disappeared, the second an installation that has no file at all.
      - alert: QuorateMetricsAbsent
        expr: |
          (group by (etcd_cluster) (max_over_time(quorate_doctor_last_run_timestamp_seconds[1d]))
            unless on (etcd_cluster) quorate_doctor_last_run_timestamp_seconds)
          or absent_over_time(quorate_doctor_last_run_timestamp_seconds[1d])
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus receives no metrics from Quorate{{ with $labels.etcd_cluster }} for the etcd cluster {{ . }}{{ end }}"
          description: "Check that the timer quorate-doctor@CLUSTER runs, and that node_exporter reads the directory of the file."

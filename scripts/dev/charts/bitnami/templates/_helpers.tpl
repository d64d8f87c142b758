{{- define "selector" }}{app.kubernetes.io/name: etcd, app.kubernetes.io/instance: {{ .Release.Name }}, app.kubernetes.io/component: etcd}{{ end }}
{{- define "domain" }}{{ .Release.Name }}-headless.{{ .Release.Namespace }}.svc.cluster.local{{ end }}

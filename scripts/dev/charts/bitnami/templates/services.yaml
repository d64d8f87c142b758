{{- range list "" "-headless" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}{{ . }}
spec:
  {{- if . }}
  clusterIP: None
  publishNotReadyAddresses: true
  {{- end }}
  selector: {{ include "selector" $ }}
  ports:
    - {name: client, port: 2379, targetPort: client}
    - {name: peer, port: 2380, targetPort: peer}
{{- end }}

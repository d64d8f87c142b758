{{- $token := printf "%s-jwt-token" .Release.Name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $token }}
data: {{ (lookup "v1" "Secret" .Release.Namespace $token).data | default (dict "jwt-token.pem" (genPrivateKey "ecdsa" | b64enc)) | toJson }}
{{- if .Values.rootPassword }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
data: {etcd-root-password: {{ b64enc .Values.rootPassword }}}
{{- end }}

{{- $name := .Release.Name }}
{{- $members := list }}
{{- range until (int .Values.replicaCount) }}
{{- $members = append $members (printf "%s-%d=$(URI_SCHEME)://%s-%d.$(SERVICE_NAME):2380" $name . $name .) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicaCount }}
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}}
      annotations: {{ merge (dict "serviceName" $name) .Values.podAnnotations | toJson }}
    spec:
      securityContext: {{ toJson .Values.securityContext }}
      {{- if .Values.antiAffinity }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{ $name }}}}}
      {{- end }}
      {{- if .Values.topologySpread }}
      topologySpreadConstraints:
        - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: {{ $name }}}}}
      {{- end }}
      containers:
        - name: etcd
          image: {{ .Values.image }}
          command: [/usr/local/bin/etcd]
          args:
            - --name=$(HOSTNAME)
            - --data-dir=/data
            - --wal-dir=/data/wal
            - --listen-peer-urls=$(URI_SCHEME)://0.0.0.0:2380
            - --listen-client-urls=$(URI_SCHEME)://0.0.0.0:2379
            - --listen-metrics-urls=http://0.0.0.0:8080
            - --advertise-client-urls=$(URI_SCHEME)://$(HOSTNAME).$(SERVICE_NAME):2379
            - --initial-advertise-peer-urls=$(URI_SCHEME)://$(HOSTNAME).$(SERVICE_NAME):2380
            - --initial-cluster={{ join "," $members }}
            - --initial-cluster-state=new
            - --initial-cluster-token=etcd-$(K8S_NAMESPACE)
            {{- if .Values.tls }}
            - --client-cert-auth
            - --trusted-ca-file=$(ETCDCTL_CACERT)
            - --cert-file=$(ETCDCTL_CERT)
            - --key-file=$(ETCDCTL_KEY)
            - --peer-client-cert-auth
            - --peer-trusted-ca-file=/etc/etcd/certs/server/ca.crt
            - --peer-cert-file=/etc/etcd/certs/server/tls.crt
            - --peer-key-file=/etc/etcd/certs/server/tls.key
            {{- end }}
          env:
            - {name: K8S_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: HOSTNAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: SERVICE_NAME, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['serviceName']"}}}
            - {name: URI_SCHEME, value: {{ ternary "https" "http" .Values.tls }}}
            - {name: ETCDCTL_ENDPOINTS, value: "$(HOSTNAME).$(SERVICE_NAME):2379"}
            {{- range .Values.extraEnvVars }}
            - {{ toJson . }}
            {{- end }}
            {{- if .Values.tls }}
            - {name: ETCDCTL_CACERT, value: /etc/etcd/certs/client/ca.crt}
            - {name: ETCDCTL_CERT, value: /etc/etcd/certs/client/tls.crt}
            - {name: ETCDCTL_KEY, value: /etc/etcd/certs/client/tls.key}
            {{- end }}
          ports:
            - {name: etcd-client, containerPort: 2379}
            - {name: etcd-server, containerPort: 2380}
            - {name: etcd-metrics, containerPort: 8080}
          {{- if .Values.readiness }}
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, initialDelaySeconds: 2, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: {{ .Values.readinessFailures }}}
          {{- end }}
          livenessProbe: {httpGet: {path: /livez, port: 8080}, initialDelaySeconds: 15, periodSeconds: 10, timeoutSeconds: 5}
          volumeMounts:
            - {name: etcd-data, mountPath: /data{{ with .Values.subPathExpr }}, subPathExpr: {{ quote . }}{{ end }}}
            {{- if .Values.tls }}
            - {name: etcd-client-tls, mountPath: /etc/etcd/certs/client, readOnly: true}
            - {name: etcd-server-tls, mountPath: /etc/etcd/certs/server, readOnly: true}
      volumes:
        - {name: etcd-client-tls, secret: {secretName: {{ $name }}-client-tls}}
        - {name: etcd-server-tls, secret: {secretName: {{ $name }}-server-tls}}
            {{- end }}
  volumeClaimTemplates:
    - metadata: {name: etcd-data}
      spec:
        storageClassName: {{ .Values.storageClass }}
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}

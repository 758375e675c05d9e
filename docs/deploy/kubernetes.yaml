# Set `image`, and create the Secret first: kubectl create secret generic moveout --from-env-file=.env
apiVersion: apps/v1
kind: Deployment
metadata:
  name: moveout
spec:
  replicas: 1
  # The old pod must release the volume before the new one starts.
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: moveout }
  template:
    metadata:
      labels: { app: moveout }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: moveout
          image: registry.example.com/moveout:0.11.0
          envFrom:
            - secretRef: { name: moveout }
          # These override the Secret, because the volume and the probes depend on them.
          env:
            - { name: MOVEOUT_DATA_DIR, value: /var/lib/moveout }
            - { name: MOVEOUT_METRICS_HOST, value: "::" }
            - { name: MOVEOUT_METRICS_PORT, value: "9464" }
          ports:
            - { name: monitoring, containerPort: 9464 }
          # Never probe /healthz. It fails when a migration needs an operator, and a restart would not help.
          livenessProbe:
            httpGet: { path: /livez, port: monitoring }
            initialDelaySeconds: 30
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /livez, port: monitoring }
            timeoutSeconds: 5
          resources:
            requests: { cpu: 100m, memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/moveout }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: moveout }
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: moveout
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 1Gi }
---
# For monitoring only. It is headless, because Prometheus must reach each pod: only the leader reports the status.
apiVersion: v1
kind: Service
metadata:
  name: moveout
spec:
  clusterIP: None
  selector: { app: moveout }
  ports:
    - { name: monitoring, port: 9464, targetPort: monitoring }

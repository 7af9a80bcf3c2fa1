# Takes webhooks and serves the dashboard. It runs no repository code and has no model key.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorum-web
spec:
  replicas: 2
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: quorum
      app.kubernetes.io/component: web
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets variables named QUORUM_… after the services.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: *labels }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
      containers:
        - name: web
          image: quorum
          args: [start, --role, web]
          envFrom: [{ configMapRef: { name: quorum } }]
          ports:
            - { name: http, containerPort: 3000 }
            - { name: metrics, containerPort: 9464 }
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          # Keeps answering until the service has stopped sending requests here.
          lifecycle:
            preStop: { sleep: { seconds: 5 } }
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        - { name: data, emptyDir: {} }
        - { name: tmp, emptyDir: {} }
        - name: secrets
          secret:
            secretName: quorum
            defaultMode: 288 # 0440
            items:
              - { key: private-key, path: private-key }
              - { key: webhook-secret, path: webhook-secret }
              - { key: database-url, path: database-url }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorum-web
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: quorum
      app.kubernetes.io/component: web
---
apiVersion: v1
kind: Service
metadata:
  name: quorum-web
  labels:
    app.kubernetes.io/name: quorum
spec:
  selector:
    app.kubernetes.io/name: quorum
    app.kubernetes.io/component: web
  ports:
    - { name: http, port: 3000, targetPort: http }
    - { name: metrics, port: 9464, targetPort: metrics }

# Works on runs: calls models, runs tests in the sandbox, and writes to GitHub.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorum-worker
spec:
  replicas: 2
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: quorum
      app.kubernetes.io/component: worker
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
      # Required for `procMount: Unmasked`.
      hostUsers: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
      containers:
        - name: worker
          image: quorum
          args: [start, --role, worker]
          envFrom: [{ configMapRef: { name: quorum } }]
          env: [{ name: OPENAI_API_KEY_FILE, value: /secrets/model-key }]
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
          resources:
            requests: { cpu: "2", memory: 4Gi, ephemeral-storage: 25Gi }
            limits: { cpu: "2", memory: 12Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            # The sandbox creates user namespaces, which the default seccomp profile blocks,
            seccompProfile: { type: Unconfined }
            # mounts in them, which the default AppArmor profile blocks,
            appArmorProfile: { type: Unconfined }
            # and mounts its own /proc, which Linux refuses while parts of the pod's are masked.
            procMount: Unmasked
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
              - { key: model-key, path: model-key }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorum-worker
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: quorum
      app.kubernetes.io/component: worker
---
# Only for Prometheus to find the workers.
apiVersion: v1
kind: Service
metadata:
  name: quorum-worker
  labels:
    app.kubernetes.io/name: quorum
spec:
  selector:
    app.kubernetes.io/name: quorum
    app.kubernetes.io/component: worker
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - { name: metrics, port: 9464, targetPort: metrics }

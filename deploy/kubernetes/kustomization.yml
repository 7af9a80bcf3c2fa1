# Quorum on Kubernetes, with a PostgreSQL server of your own; see docs/deployment.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: quorum
resources: [namespace.yml, web.yml, worker.yml, network.yml]

images:
  - name: quorum
    newName: ghcr.io/your-account/quorum
    newTag: 0.1.0

configMapGenerator:
  - name: quorum
    literals:
      - APP_ID=your-app-id
      - PRIVATE_KEY_PATH=/secrets/private-key
      - WEBHOOK_SECRET_FILE=/secrets/webhook-secret
      - QUORUM_DATABASE_URL_FILE=/secrets/database-url
      - QUORUM_METRICS_HOST=0.0.0.0
      - QUORUM_METRICS_PORT=9464

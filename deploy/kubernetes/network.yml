# Everything else is blocked. Adapt the two namespaces, and add the ports of your own servers.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorum
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorum }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]
      ports: [{ port: metrics }]
  egress:
    # DNS; GitHub, model servers and package registries; PostgreSQL.
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }, { port: 443 }, { port: 5432 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorum-web
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorum, app.kubernetes.io/component: web }
  policyTypes: [Ingress]
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } } }]
      ports: [{ port: http }]

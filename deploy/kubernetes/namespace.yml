apiVersion: v1
kind: Namespace
metadata:
  name: quorum
  labels:
    # The web pods meet `restricted`. No lower level admits the workers' unconfined profiles.
    pod-security.kubernetes.io/enforce: privileged

# Quorum with PostgreSQL and Prometheus on one host; see docs/deployment.md.
name: quorum

x-quorum: &quorum
  image: ${QUORUM_IMAGE:-quorum}
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  stop_grace_period: 20s
  # Settings that are not secret, such as APP_ID and QUORUM_MODEL.
  env_file: quorum.env
  depends_on:
    postgres:
      condition: service_healthy

x-environment: &environment
  PRIVATE_KEY_PATH: /run/secrets/private-key
  WEBHOOK_SECRET_FILE: /run/secrets/webhook-secret
  QUORUM_DATABASE_URL_FILE: /run/secrets/database-url
  QUORUM_METRICS_HOST: 0.0.0.0
  QUORUM_METRICS_PORT: "9464"

services:
  web:
    <<: *quorum
    command: [start, --role, web]
    environment: *environment
    secrets: [private-key, webhook-secret, database-url]
    ports: ["127.0.0.1:3000:3000"]
    tmpfs: [/tmp]
    security_opt: [no-new-privileges=true]

  worker:
    <<: *quorum
    command: [start, --role, worker]
    environment:
      <<: *environment
      OPENAI_API_KEY_FILE: /run/secrets/model-key
    secrets: [private-key, webhook-secret, database-url, model-key]
    # Anonymous, so that each replica has its own.
    volumes: [/data, /tmp]
    security_opt:
      - no-new-privileges=true
      # The sandbox creates user namespaces, which the default seccomp profile blocks,
      - seccomp=unconfined
      # mounts in them, which the default AppArmor profile blocks,
      - apparmor=unconfined
      # and mounts its own /proc, which Linux refuses while parts of the container's are masked.
      - systempaths=unconfined

  postgres:
    image: docker.io/library/postgres:15-bookworm
    restart: unless-stopped
    shm_size: 256m
    environment:
      POSTGRES_USER: quorum
      POSTGRES_PASSWORD_FILE: /run/secrets/database-password
    secrets: [database-password]
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      # Over TCP, because the server of the first setup listens only on its socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=quorum]
      interval: 5s
      start_period: 60s

  prometheus:
    image: docker.io/prom/prometheus:v3.5.0
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges=true]
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]

secrets:
  private-key: { file: secrets/private-key }
  webhook-secret: { file: secrets/webhook-secret }
  model-key: { file: secrets/model-key }
  database-password: { file: secrets/database-password }
  database-url: { file: secrets/database-url }

volumes:
  postgres:
  prometheus:

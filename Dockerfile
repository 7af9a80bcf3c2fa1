# Quorum's image; see docs/deployment.md. BASE is any Debian image with Node 26 and npm.
ARG BASE=docker.io/library/node:26-bookworm-slim
# Any image with /bin/micromamba, which fetches toolchains and servers from conda-forge.
ARG MICROMAMBA=docker.io/mambaorg/micromamba:2.9.0

FROM ${MICROMAMBA} AS micromamba

# The context is a checkout, or the installed package, which is compiled and has no lockfile.
FROM ${BASE} AS installed
WORKDIR /src
COPY package*.json ./
RUN if [ -f package-lock.json ]; then set ci; else set install --omit=dev; fi \
 && npm "$@" --ignore-scripts --no-audit --no-fund

# The packages without what is never loaded: the grammars' C, types and source maps.
FROM installed AS packages
RUN npm prune --omit=dev --ignore-scripts --no-audit --no-fund \
 && rm -rf node_modules/node \
 && find node_modules/tree-sitter-* -type f \
      ! -name '*.wasm' ! -name package.json ! -name 'LICENSE*' -delete \
 && find node_modules -type f \( -name '*.map' -o -name '*.ts' -o -name '*.[cm]ts' \) -delete \
 && find node_modules -type d -empty -delete \
 && chmod -R a+rX,go-w node_modules

FROM installed AS build
# The published image, which the package then uses where there is no bubblewrap.
ARG IMAGE=""
COPY . .
RUN mkdir /tarball /opt/quorum \
 && { [ -z "$IMAGE" ] || npm pkg set config.image="$IMAGE"; } \
 && { [ -f scripts/prepare.js ] || npm pkg delete scripts.prepare; } \
 && npm pack --loglevel=warn --pack-destination /tarball \
 && tar -xzf /tarball/*.tgz -C /opt/quorum --strip-components=1 --no-same-owner --exclude=node_modules \
 && chmod +x /opt/quorum/bin/quorum.js \
 && chmod -R a+rX,go-w /opt/quorum

# The npm package alone, for releases.
FROM scratch AS tarball
COPY --from=build /tarball /

FROM ${BASE}
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      bubblewrap build-essential ca-certificates curl git python3 python3-dev python3-pip tini \
      chromium fonts-liberation fonts-noto-cjk fonts-noto-color-emoji \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
 && groupadd --gid 10001 quorum \
 && useradd --uid 10001 --gid 10001 --home-dir /data --no-log-init quorum \
 && install -d -o quorum -g quorum -m 700 /data
COPY --from=micromamba /bin/micromamba /usr/local/bin/
RUN ln -s /opt/quorum/bin/quorum.js /usr/local/bin/quorum
COPY --from=packages /src/node_modules /opt/quorum/node_modules
ENV HOME=/data QUORUM_DATA=/data HOST=0.0.0.0 PORT=3000
WORKDIR /data
USER 10001:10001
VOLUME /data
EXPOSE 3000
HEALTHCHECK --interval=15s --timeout=5s --start-period=60s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/healthz`).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
# tini passes signals on, and reaps the processes that killed sandbox jobs leave behind.
ENTRYPOINT ["tini", "--", "node", "--max-semi-space-size=8", "/opt/quorum/bin/quorum.js"]
CMD ["start"]
# Last, because a change of the source changes only this layer.
COPY --from=build /opt/quorum /opt/quorum

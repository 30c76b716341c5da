# kubefault in a container. The context is the folder of kubefault: an archive, an npm package or a clone.
#
#   docker build -t kubefault:0.2.0 -f "$(kubefault path pipelines/container/Dockerfile)" "$(kubefault path)"
#
# The base image needs Node 20.19 or newer, npm and a POSIX shell. For repeatable builds, name the image by its digest.
ARG NODE_IMAGE=node:22-slim

FROM ${NODE_IMAGE} AS package
WORKDIR /src
COPY . .
ENV npm_config_ignore_scripts=true npm_config_audit=false npm_config_fund=false
# A clone has a lockfile, and is compiled first. An archive brings its dependencies. An npm package gets them from the registry.
RUN set -e; \
    if [ -f package-lock.json ]; then \
      npm ci; npm run build; npm pack --pack-destination /; tar -xzf /kubefault-*.tgz -C /; \
      npm ci --omit=dev; rm node_modules/kind-node-wrapper; cp -R node_modules /package/; \
    elif [ -d node_modules/undici ]; then \
      cp -R /src /package; \
    else \
      npm pack --pack-destination /; npm install --global --prefix /global /kubefault-*.tgz; \
      mv /global/lib/node_modules/kubefault /package; \
    fi

FROM ${NODE_IMAGE}
ARG VERSION=0.2.0
ARG REVISION=unknown
LABEL org.opencontainers.image.title="kubefault" \
      org.opencontainers.image.description="Tests for the ways Kubernetes clusters fail" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
# The files belong to root, so that the program cannot change itself.
COPY --from=package /package /opt/kubefault
# Pipelines that replace the entrypoint with a shell find the program on the PATH.
RUN ln -s /opt/kubefault/dist/src/cli/main.js /usr/local/bin/kubefault && mkdir /reports && chown 65532:65532 /reports
# runAsNonRoot of Kubernetes needs a numeric user.
USER 65532:65532
# Reports go here. A volume stays writable with --read-only.
VOLUME /reports
WORKDIR /reports
# Without a shell, SIGTERM reaches the run, which writes its reports and ends with 143.
ENTRYPOINT ["node", "/opt/kubefault/dist/src/cli/main.js"]
CMD ["--help"]

# The gateway as one static program in an otherwise empty image:
#   docker build --build-arg VERSION=$(git describe --tags --always) --build-arg COMMIT=$(git rev-parse --short=12 HEAD) -t aether-gateway .
# The compiler runs natively for any --platform. The classic builder sets no BUILDPLATFORM.
FROM --platform=${BUILDPLATFORM:-linux} golang:1.26-trixie AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
# gateway dev keeps its data in .aether of the working directory.
RUN mkdir -p /writable/data /writable/tmp && ln -s data /writable/.aether
COPY . .
ARG TARGETARCH
ARG VERSION=devel
ARG COMMIT=
RUN GOARCH=${TARGETARCH} CGO_ENABLED=0 go build -trimpath \
    -ldflags "-s -w -X github.com/aether-gateway/gateway/internal/base/version.version=${VERSION} -X github.com/aether-gateway/gateway/internal/base/version.commit=${COMMIT}" \
    -o /out/gateway ./cmd/gateway

FROM build AS build-compose
ARG TARGETARCH
RUN GOARCH=${TARGETARCH} CGO_ENABLED=0 go build -trimpath -ldflags "-s -w" -o /compose/reporter ./examples/reporter
# The stack mounts its own file. This empty one lets the image run without the stack.
RUN install -D -m 644 /dev/null /compose/etc/aether/gateway.yaml

FROM scratch AS gateway
# Which authorities to trust: for RabbitMQ, PostgreSQL and Redis by TLS.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/ca-certificates.crt
COPY --from=build /out/gateway /gateway
# A new volume at /data takes this owner.
COPY --from=build --chown=65532:65532 /writable/ /
USER 65532:65532
# Loopback, the default, would be reachable only from inside the container.
ENV AETHER_LISTEN_HOST=0.0.0.0
EXPOSE 50051 8080 9464
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["/gateway", "health"]
ENTRYPOINT ["/gateway"]
CMD ["serve"]

# The image of docker-compose.yml adds the agent of the profile demo, and a configuration file for every command.
FROM gateway AS compose
COPY --from=build-compose /compose/ /
ENV AETHER_CONFIG=/etc/aether/gateway.yaml

# The default target.
FROM gateway

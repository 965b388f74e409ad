version: v2
clean: true
plugins:
  - local: [scripts/go.sh, tool, -modfile=tools/gen.mod, protoc-gen-go]
    out: gen
    opt: paths=source_relative
  - local: [scripts/go.sh, tool, -modfile=tools/gen.mod, protoc-gen-go-grpc]
    out: gen
    opt: paths=source_relative
  - local: node_modules/.bin/protoc-gen-es
    out: web/sdk/src/gen
    opt:
      - target=ts
      - import_extension=js

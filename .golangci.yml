# The checks of `make lint`. They find defects and enforce the layers of ARCHITECTURE.md.
version: "2"

run:
  timeout: 90m # CI runs it at the lowest priority, beside the tests
  build-tags: [integration, release]

linters:
  default: none
  enable:
    - bodyclose
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - govet
    - ineffassign
    - misspell
    - nilerr
    - revive
    - rowserrcheck
    - staticcheck
    - unconvert
    - unused
    - usetesting
  settings:
    errcheck:
      # The caller cannot act on these errors.
      exclude-functions:
        - (io.Closer).Close
        - (net.Conn).Close
        - (*net.TCPConn).Close
        - (net.Listener).Close
        - (*os.File).Close
        - (*google.golang.org/grpc.ClientConn).Close
        - (*database/sql.Rows).Close
        - (*database/sql.DB).Close
        - os.Remove
        - os.RemoveAll
        - fmt.Fprint(os.Stderr)
        - fmt.Fprintf
        - fmt.Fprintln
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^machine\.Machine\.(Step|StepUnstored|Arrange)$
          msg: only package writer runs the state machine
        - pattern: ^gateway\.New$
          msg: only package app starts the server
    govet:
      enable:
        - nilness
        - unusedwrite
    revive:
      rules:
        - name: exported
          arguments: [disableStutteringCheck, disableChecksOnConstants]
        - name: package-comments
        - name: context-as-argument
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: receiver-naming
        - name: range
        - name: superfluous-else
        - name: indent-error-flow
        - name: unreachable-code
        - name: var-declaration
    staticcheck:
      checks: ["all", "-ST1000", "-ST1003", "-ST1005", "-ST1016", "-ST1020", "-ST1021", "-ST1022", "-QF*", "-SA2001"] # SA2001: an empty critical section is a barrier
    depguard:
      rules:
        # The layers of ARCHITECTURE.md. Tests and their support packages may import anything.
        tests-only:
          list-mode: lax
          files: ["$all", "!$test", "!**/internal/testutil/**", "!**/*test/*.go", "!**/test/**", "!**/bench/**"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/testutil
              desc: for tests
            - pkg: testing
              desc: the product does not test itself
            - pkg: go.uber.org/goleak
              desc: for tests
            - pkg: pgregory.net/rapid
              desc: for tests
        base:
          list-mode: lax
          files: ["**/internal/base/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: base knows nothing of the product
        wire:
          list-mode: lax
          files: ["**/internal/wire/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: wire holds formats and grammars only
        telemetry:
          list-mode: lax
          files: ["**/internal/telemetry/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/telemetry
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: telemetry knows nothing of what it measures
        store:
          list-mode: lax
          files: ["**/internal/store/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/migrations
            - github.com/aether-gateway/gateway/internal/store
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: the store knows only the database
        streams:
          list-mode: lax
          files: ["**/internal/streams/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/internal/store/sqlitefile
            - github.com/aether-gateway/gateway/internal/streams
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: streams knows only the log
        cluster:
          list-mode: lax
          files: ["**/internal/cluster/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/internal/cluster
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: cluster knows only gateways and leases
        access:
          list-mode: lax
          files: ["**/internal/acl/**", "**/internal/auth/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/auth
            - github.com/aether-gateway/gateway/internal/cluster
            - github.com/aether-gateway/gateway/internal/store
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: access control knows neither messages nor tasks
        router:
          list-mode: lax
          files: ["**/internal/router/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/cluster
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/store
            - github.com/aether-gateway/gateway/internal/streams
            - github.com/aether-gateway/gateway/internal/telemetry
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: the router knows neither sessions nor tasks
        services:
          list-mode: lax
          files: ["**/internal/task/**", "**/internal/kv/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/cluster
            - github.com/aether-gateway/gateway/internal/store
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/telemetry
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: tasks and keys know neither sessions nor the log
        # The order of the parts in internal/task/doc.go. Each rule says who may import one part.
        task-taskstats:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{taskwire,notify,writer,access,cascade,wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/taskstats$
              desc: only later parts may import it
        task-taskwire:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{notify,writer,access,cascade,wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/taskwire$
              desc: only later parts may import it
        task-notify:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{writer,access,cascade,wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/notify$
              desc: only later parts may import it
        task-writer:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{access,cascade,wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/writer$
              desc: only later parts may import it
        task-access:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{cascade,wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/access$
              desc: only later parts may import it
        task-cascade:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{wait,create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/cascade$
              desc: only later parts may import it
        task-wait:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{create,query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/wait$
              desc: only later parts may import it
        task-create:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{query,turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/create$
              desc: only later parts may import it
        task-query:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{turn,operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/query$
              desc: only later parts may import it
        task-turn:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{operator,schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/turn$
              desc: only later parts may import it
        task-operator:
          list-mode: lax
          files: ["**/internal/task/*/*.go", "!$test", "!**/internal/task/{schedule,tasktest}/*.go"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/task/operator$
              desc: only later parts may import it
        app:
          list-mode: lax
          files: ["**/internal/app/**", "**/internal/gateway/**", "!$test"]
          deny:
            - pkg: github.com/aether-gateway/gateway/internal/cli
              desc: the server knows no command
        machine:
          list-mode: lax
          files: ["**/internal/task/machine/*.go", "!$test"]
          deny:
            - pkg: context
              desc: the state machine does no I/O
            - pkg: sync
              desc: the state machine takes no lock
        orchestrator:
          list-mode: lax
          files: ["**/internal/orchestrator/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/auth
            - github.com/aether-gateway/gateway/internal/cluster
            - github.com/aether-gateway/gateway/internal/store
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/telemetry
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: launches know neither sessions nor the log
        api:
          list-mode: lax
          files: ["**/internal/api/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/api
            - github.com/aether-gateway/gateway/internal/auth
            - github.com/aether-gateway/gateway/internal/cluster
            - github.com/aether-gateway/gateway/internal/kv
            - github.com/aether-gateway/gateway/internal/orchestrator
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/store
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/telemetry
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: the APIs are wired by internal/gateway and internal/app
        config:
          list-mode: lax
          files: ["**/internal/config/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/internal/router/topology
            - github.com/aether-gateway/gateway/internal/task/tasksettings
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: config only reads settings
        clients:
          list-mode: lax
          files: ["**/internal/connector/**", "**/internal/cli/load/**", "**/internal/cli/demo/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/internal/connector
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: these programs reach a gateway through the Go SDK
        sdk:
          list-mode: lax
          files: ["**/client/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/base
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/wire/address
            - github.com/aether-gateway/gateway/internal/wire/httpcall
            - github.com/aether-gateway/gateway/internal/wire/subject
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: the Go SDK must not link the gateway
        main:
          list-mode: lax
          files: ["**/cmd/gateway/**", "!$test", "!**/*test/*.go"]
          allow:
            - github.com/aether-gateway/gateway/internal/cli$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: main only calls internal/cli

  exclusions:
    generated: strict
    presets: [std-error-handling]
    rules:
      # A failed close or write makes a later assertion fail.
      - path: _test\.go
        linters: [errcheck, errorlint, bodyclose]
      - path: _test\.go
        linters: [revive]
        text: "exported"
      - path: _test\.go|internal/task/(machine|writer)/
        linters: [forbidigo]
        text: runs the state machine
      - path: _test\.go|test/|^bench/|internal/app/
        linters: [forbidigo]
        text: starts the server
      # A doc comment need not begin with the name.
      - linters: [revive]
        text: "should be of the form"

formatters:
  enable: [gofumpt]
  settings:
    gofumpt:
      extra-rules: false
  exclusions:
    generated: strict
    paths: [gen]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

# `make lint`. Chosen to find defects and to keep the import direction of ARCHITECTURE.md;
# matters of taste are left to the reviewer.
version: "2"

run:
  timeout: 35m # CI runs it at the lowest priority, beside the tests

linters:
  default: none
  enable:
    - bodyclose
    - depguard
    - errcheck
    - errorlint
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
      # What follows a failed close or deadline shows it; a message to a terminal is lost.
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
      checks: ["all", "-ST1000", "-ST1003", "-ST1005", "-ST1016", "-ST1020", "-ST1021", "-ST1022", "-QF*", "-SA2001"] # SA2001: a lock taken and given back is a barrier
    depguard:
      rules:
        # Who may import whom. The most specific prefix decides; test files are free.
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
        main:
          list-mode: lax
          files: ["**/cmd/gateway/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/cli$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is only main
        leaves:
          files:
            - "**/internal/address/*.go"
            - "**/internal/subject/*.go"
            - "**/internal/envelope/*.go"
            - "**/internal/batch/*.go"
            - "**/internal/bufpool/*.go"
            - "**/internal/socket/*.go"
            - "**/internal/diagnostic/*.go"
            - "**/internal/wireerr/*.go"
            - "**/internal/version/*.go"
            - "**/internal/sqlitefile/*.go"
            - "**/internal/input/*.go"
            - "**/internal/telemetry/tracing/*.go"
            - "**/internal/delay/*.go"
            - "**/internal/fifo/*.go"
            - "!$test"
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: imports nothing of ours
        budget:
          list-mode: lax
          files: ["**/internal/budget/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/wireerr
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: counts bytes, and knows no protocol
        tlsfile:
          list-mode: lax
          files: ["**/internal/auth/tlsfile/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/input$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows only its files
        acl:
          list-mode: lax
          files: ["**/internal/acl/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: decides on addresses alone
        policy:
          list-mode: lax
          files: ["**/internal/policy/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/subject
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows rules, not sessions
        topology:
          list-mode: lax
          files: ["**/internal/topology/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/subject
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows declarations, not messages
        auth:
          list-mode: lax
          files: ["**/internal/auth/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/input$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows principals, not what they do
        load-and-demo:
          list-mode: lax
          files: ["**/internal/cli/load/**", "**/internal/cli/demo/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/client$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: measures from outside
        config:
          list-mode: lax
          files: ["**/internal/config/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/topology
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/input$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reads settings
        metrics:
          list-mode: lax
          files: ["**/internal/telemetry/metrics/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/wireerr
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows nothing of what it counts
        ops:
          list-mode: lax
          files: ["**/internal/telemetry/ops/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/telemetry/metrics
            - github.com/aether-gateway/gateway/internal/version
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is wired by internal/cli
        console:
          list-mode: lax
          files: ["**/internal/console/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/cluster/rpc
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: serves a page, and knows no sessions
        streams:
          list-mode: lax
          files: ["**/internal/streams/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/streams
            - github.com/aether-gateway/gateway/internal/sqlitefile
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/testutil/testtier # for the conformance suite
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows the log only
        store:
          list-mode: lax
          files: ["**/internal/store/**", "!$test", "!**/internal/store/cache/**"]
          allow:
            - github.com/aether-gateway/gateway/internal/store
            - github.com/aether-gateway/gateway/internal/input$
            - github.com/aether-gateway/gateway/internal/socket
            - github.com/aether-gateway/gateway/internal/sqlitefile
            - github.com/aether-gateway/gateway/migrations
            - github.com/aether-gateway/gateway/internal/testutil/testtier # for the conformance suite
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows the database only
        cache:
          list-mode: lax
          files: ["**/internal/store/cache/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows no table
        trust:
          list-mode: lax
          files: ["**/internal/auth/trust/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/store/cache
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows credentials, not sessions
        grants:
          list-mode: lax
          files: ["**/internal/grants/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/store/cache
            - github.com/aether-gateway/gateway/internal/policy$
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows neither messages nor tasks
        orchestrator:
          list-mode: lax
          files: ["**/internal/orchestrator/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/store/cache
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows no sessions and no log
        task:
          list-mode: lax
          files: ["**/internal/task/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/batch
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/taskevent
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/diagnostic
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows no sessions, and launches nothing
        taskevent:
          list-mode: lax
          files: ["**/internal/taskevent/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/batch
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: decides neither permissions nor transitions
        presence:
          list-mode: lax
          files: ["**/internal/cluster/presence/**", "!$test", "!**/internal/cluster/presence/redis/redistest/**"]
          allow:
            - github.com/aether-gateway/gateway/internal/cluster/presence
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/testutil/testtier # for the conformance suite
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows leases only
        limits:
          list-mode: lax
          files: ["**/internal/limits/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/cluster/presence$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows numbers and keys
        usage:
          list-mode: lax
          files: ["**/internal/limits/usage/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: counts bytes
        quota:
          list-mode: lax
          files: ["**/internal/limits/quota/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/diagnostic
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/wireerr
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: admits writes by their size
        delivery:
          list-mode: lax
          files: ["**/internal/delivery/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/delivery/
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: keeps queues, and reads no log
        retry:
          list-mode: lax
          files: ["**/internal/retry/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: holds rules and delivers nothing
        pool:
          list-mode: lax
          files: ["**/internal/pool/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/delivery$
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/retry
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reads the log through its Log interface
        backlog:
          list-mode: lax
          files: ["**/internal/backlog/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/address
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: indexes the log and delivers nothing
        router:
          list-mode: lax
          files: ["**/internal/router/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/backlog
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/deadletter
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/delivery
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/limits
            - github.com/aether-gateway/gateway/internal/policy$
            - github.com/aether-gateway/gateway/internal/pool
            - github.com/aether-gateway/gateway/internal/retry
            - github.com/aether-gateway/gateway/internal/router/
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/store/cache
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/telemetry/tracing
            - github.com/aether-gateway/gateway/internal/topology
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/internal/workspace
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: takes its drivers from package cli
        broadcast:
          list-mode: lax
          files: ["**/internal/router/broadcast/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/delivery
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/policy$
            - github.com/aether-gateway/gateway/internal/router/filter
            - github.com/aether-gateway/gateway/internal/router/outcome
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/topology
            - github.com/aether-gateway/gateway/internal/workspace
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reads no log
        dedup:
          list-mode: lax
          files: ["**/internal/router/dedup/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/streams$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows message ids, not senders
        filter:
          list-mode: lax
          files: ["**/internal/router/filter/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: parses filters
        history:
          list-mode: lax
          files: ["**/internal/router/history/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/streams$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reads the log, and delivers nothing
        inspect:
          list-mode: lax
          files: ["**/internal/router/inspect/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/backlog
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/delivery/fairqueue
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/pool
            - github.com/aether-gateway/gateway/internal/router/dedup
            - github.com/aether-gateway/gateway/internal/router/history
            - github.com/aether-gateway/gateway/internal/router/validate
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/internal/workspace
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows no sessions
        outcome:
          list-mode: lax
          files: ["**/internal/router/outcome/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/delivery
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/topology
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows waiters, not senders
        validate:
          list-mode: lax
          files: ["**/internal/router/validate/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: has no state
        workspace:
          list-mode: lax
          files: ["**/internal/workspace/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/store/cache
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows no sessions
        deadletter:
          list-mode: lax
          files: ["**/internal/deadletter/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/policy$
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/internal/workspace
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: publishes through its Republisher
        forward:
          list-mode: lax
          files: ["**/internal/forward/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/backlog
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/router$
            - github.com/aether-gateway/gateway/internal/router/dedup
            - github.com/aether-gateway/gateway/internal/router/history
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/streams$
            - github.com/aether-gateway/gateway/internal/topology
            - github.com/aether-gateway/gateway/internal/wireerr
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: publishes through the router
        backup:
          list-mode: lax
          files: ["**/internal/backup/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/sqlitefile
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: only copies files
        census:
          list-mode: lax
          files: ["**/internal/census/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/deadletter
            - github.com/aether-gateway/gateway/internal/router/inspect
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: only counts
        locate:
          list-mode: lax
          files: ["**/internal/locate/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: only queries
        audit:
          list-mode: lax
          files: ["**/internal/audit/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/store$
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: records, and decides nothing
        kv:
          list-mode: lax
          files: ["**/internal/kv/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/grants
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows keys, not sessions
        a2a:
          list-mode: lax
          files: ["**/internal/a2a/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/a2a/transcript
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/card
            - github.com/aether-gateway/gateway/internal/front
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/task$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reaches the gateway through the front
        transcript:
          list-mode: lax
          files: ["**/internal/a2a/transcript/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: only maps events
        a2ajoin:
          list-mode: lax
          files: ["**/internal/join/a2ajoin/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/internal/a2a/transcript
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/join$
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is a client of the Go SDK
        card:
          list-mode: lax
          files: ["**/internal/card/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows cards, not callers
        mcp:
          list-mode: lax
          files: ["**/internal/mcp/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/a2a/transcript
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/card
            - github.com/aether-gateway/gateway/internal/front
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/internal/mcp/catalog
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/version
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: reaches the gateway through the front
        mcp-catalog:
          list-mode: lax
          files: ["**/internal/mcp/catalog/**", "!$test"]
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows only MCP
        mcpjoin:
          list-mode: lax
          files: ["**/internal/join/mcpjoin/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/diagnostic
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/internal/join$
            - github.com/aether-gateway/gateway/internal/mcp/catalog
            - github.com/aether-gateway/gateway/internal/version
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is a client of the Go SDK
        front:
          list-mode: lax
          files: ["**/internal/front/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/card
            - github.com/aether-gateway/gateway/internal/limits$
            - github.com/aether-gateway/gateway/internal/router$
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/task$
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: knows callers over HTTP, not their protocols
        httpcall:
          list-mode: lax
          files: ["**/internal/httpcall/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/diagnostic
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is part of the Go SDK
        proxy:
          list-mode: lax
          files: ["**/internal/proxy/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/socket
            - github.com/aether-gateway/gateway/internal/cluster/direct
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/diagnostic
            - github.com/aether-gateway/gateway/internal/fifo
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/internal/limits
            - github.com/aether-gateway/gateway/internal/wireerr
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: relays between ports, and knows no session
        join:
          list-mode: lax
          files: ["**/internal/join/*.go", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/delay
            - github.com/aether-gateway/gateway/internal/httpcall
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is a client of the Go SDK
        session:
          list-mode: lax
          files: ["**/internal/session/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/internal/proxy
            - github.com/aether-gateway/gateway/internal/card
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/delivery
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/grants
            - github.com/aether-gateway/gateway/internal/kv
            - github.com/aether-gateway/gateway/internal/limits
            - github.com/aether-gateway/gateway/internal/telemetry/metrics
            - github.com/aether-gateway/gateway/internal/orchestrator
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/locate
            - github.com/aether-gateway/gateway/internal/telemetry/tracing
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/internal/version
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/diagnostic
            - github.com/aether-gateway/gateway/internal/pool
            - github.com/aether-gateway/gateway/internal/retry
            - github.com/aether-gateway/gateway/internal/workspace
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is below the server
        direct:
          list-mode: lax
          files: ["**/internal/cluster/direct/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/socket
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: opens connections without using them
        rpc:
          list-mode: lax
          files: ["**/internal/cluster/rpc/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/fifo
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: carries requests without interpreting them
        admin:
          list-mode: lax
          files: ["**/internal/admin/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/card
            - github.com/aether-gateway/gateway/internal/subject
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/audit
            - github.com/aether-gateway/gateway/internal/auth
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/grants
            - github.com/aether-gateway/gateway/internal/orchestrator
            - github.com/aether-gateway/gateway/internal/cluster/rpc
            - github.com/aether-gateway/gateway/internal/policy
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/session
            - github.com/aether-gateway/gateway/internal/store$
            - github.com/aether-gateway/gateway/internal/task
            - github.com/aether-gateway/gateway/internal/locate
            - github.com/aether-gateway/gateway/internal/auth/trust
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/deadletter
            - github.com/aether-gateway/gateway/internal/workspace
            - github.com/aether-gateway/gateway/internal/census
            - github.com/aether-gateway/gateway/internal/limits/quota
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: keeps no state of its own
        server:
          list-mode: lax
          files: ["**/internal/server/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/budget
            - github.com/aether-gateway/gateway/internal/socket
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/acl
            - github.com/aether-gateway/gateway/internal/address
            - github.com/aether-gateway/gateway/internal/auth$
            - github.com/aether-gateway/gateway/internal/delivery
            - github.com/aether-gateway/gateway/internal/envelope
            - github.com/aether-gateway/gateway/internal/telemetry/metrics
            - github.com/aether-gateway/gateway/internal/telemetry/ops
            - github.com/aether-gateway/gateway/internal/cluster/presence$
            - github.com/aether-gateway/gateway/internal/router
            - github.com/aether-gateway/gateway/internal/session
            - github.com/aether-gateway/gateway/internal/wireerr
            - github.com/aether-gateway/gateway/internal/version
            - github.com/aether-gateway/gateway/gen
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: is wired by internal/cli
        client:
          list-mode: lax
          files: ["**/client/**", "!$test"]
          allow:
            - github.com/aether-gateway/gateway/internal/socket
            - github.com/aether-gateway/gateway/internal/httpcall
            - github.com/aether-gateway/gateway/client
            - github.com/aether-gateway/gateway/gen
            - github.com/aether-gateway/gateway/internal/bufpool
            - github.com/aether-gateway/gateway/internal/diagnostic
          deny:
            - pkg: github.com/aether-gateway/gateway
              desc: stands alone, so that others can import it

  exclusions:
    generated: strict
    presets: [std-error-handling]
    rules:
      # A test that cannot close or write says so by failing elsewhere.
      - path: _test\.go
        linters: [errcheck, errorlint, bodyclose]
      - path: _test\.go
        linters: [revive]
        text: "exported"
      # A sentence about the thing is enough; it need not begin with its name.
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

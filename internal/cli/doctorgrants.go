package cli

import (
	"context"
	"errors"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

// examineGrants names the privileges that the serving role lacks, and reports whether the gateway needs one now.
func examineGrants(ctx context.Context, r *report, cfg *config.Config) (lacking bool) {
	ctx, cancel := context.WithTimeout(ctx, app.RecordTimeout)
	defer cancel()
	missing, err := postgres.MissingGrants(ctx, cfg.Postgres.URL)
	if _, noConnection := errors.AsType[*pgconn.ConnectError](err); err != nil && !noConnection { // examinePostgres reports that
		r.add(levelWarning, strings.TrimPrefix(err.Error(), "postgres: "), "")
	}
	var now, later []string
	for _, grant := range missing {
		if grant.Needed {
			now = append(now, grant.Statement+";")
		} else {
			later = append(later, grant.Statement+";")
		}
	}
	const run = "run as the role that migrates:\n"
	if len(now) > 0 {
		r.add(levelProblem, "the role in postgres.url lacks privileges that the gateway needs", run+strings.Join(now, "\n"))
	}
	if len(later) > 0 {
		r.add(levelWarning, "the role in postgres.url cannot use what a later release's migration creates, so an upgrade can break the running gateways", run+strings.Join(later, "\n"))
	}
	return len(now) > 0
}

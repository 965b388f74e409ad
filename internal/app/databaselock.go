package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

// lockRetry is how often a starting gateway checks whether its predecessor has stopped.
const lockRetry = 500 * time.Millisecond

// errReplaced stops a gateway that another one has replaced.
var errReplaced = errors.New("another gateway started on the same database while this one was disconnected from it")

// explainLoss returns the error to report when a gateway has lost its lock on the database.
func explainLoss(reason error) error {
	if errors.Is(reason, postgres.ErrDatabaseInUse) {
		return errReplaced
	}
	return reason
}

// lockDatabase takes the lock that lets a gateway serve on the database. Without Redis, leases live
// in one process, so the lock is exclusive. lockDatabase then waits for a predecessor that is
// stopping.
func lockDatabase(ctx context.Context, log *slog.Logger, s *postgres.Store, shared bool) (*postgres.GatewayLock, error) {
	take, told := s.LockSingleGateway, false
	if shared {
		take = s.LockSharedGateway
	}
	for {
		right, err := take(ctx)
		switch {
		case told && err != nil && ctx.Err() != nil:
			// The timeout interrupted an attempt. The previous error is more informative.
		case !errors.Is(err, postgres.ErrDatabaseInUse):
			return right, err
		}
		if !told {
			told = true
			log.Warn("another gateway is using this database; waiting for it to stop")
		}
		if !delay.Sleep(ctx, lockRetry) {
			if shared {
				return nil, errors.New("a gateway without redis.url has exclusive use of this database: stop it, or give it the same redis.url as the others")
			}
			return nil, errors.New("another gateway is using this database: stop it, give all gateways the same redis.url, or give this one its own database and streams")
		}
	}
}

// settlePlacement stores the placement at the first start. Later it is [AdoptPlacement].
func settlePlacement(ctx context.Context, cfg *config.Config, s store.Placement) error {
	stored, err := s.SettlePlacement(ctx, gateway.Placement(cfg).Fingerprint())
	if err != nil {
		return err
	}
	return AdoptPlacement(cfg, stored)
}

// AdoptPlacement rejects a placement that differs from the one of the stored messages (delivery rule C9).
// It gives cfg their number of partitions if that is not set.
func AdoptPlacement(cfg *config.Config, stored string) error {
	var partitions int64
	_, err := fmt.Sscanf(stored, "p%d-", &partitions)
	if err == nil && cfg.Source("streams.partitions").Kind == config.FromDefault {
		cfg.Streams.Partitions = partitions
	}
	own := gateway.Placement(cfg).Fingerprint()
	if stored == "" || stored == own {
		return nil
	}
	return errPlacement(stored, own)
}

func errPlacement(stored, own string) error {
	return fmt.Errorf("the messages were stored with %s, not with %s: restore streams.partitions and streams.placement, which cannot change after the first start", describePlacement(stored), describePlacement(own))
}

// describePlacement formats a placement's fingerprint for an error message.
func describePlacement(fingerprint string) string {
	var partitions, rules int
	if _, err := fmt.Sscanf(fingerprint, "p%d-r%d-", &partitions, &rules); err != nil {
		return "the placement " + fingerprint
	}
	return fmt.Sprintf("%d partitions and %d placement rules (%s)", partitions, rules, fingerprint)
}

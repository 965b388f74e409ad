package gateway

import (
	"context"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

// retentionOf returns the [Options.Keep] of a configuration.
func retentionOf(cfg *config.Config) func(map[string]int64) store.Retention {
	configured := *cfg
	return func(remembered map[string]int64) store.Retention {
		c := configured
		c.ApplyRetention(remembered)
		ofPeople, ofOthers := c.ConversationRetention()
		return store.Retention{
			Tasks: c.Tasks.Retention, Completed: c.Tasks.CompletedRetention, Conversations: ofOthers, People: ofPeople, MaxAge: c.Tasks.MaxAge, Audit: c.Audit.Retention,
		}
	}
}

// retentionSource reads the store each time, so that this gateway does not delete what a gateway
// that has started later is configured to keep. It is nil without [Options.Keep].
func retentionSource(o Options) store.RetentionSource {
	if o.Keep == nil {
		return nil
	}
	return func(ctx context.Context) (store.Retention, error) {
		remembered, err := o.Store.RememberedRetention(ctx)
		if err != nil {
			return store.Retention{}, err
		}
		return o.Keep(remembered), nil
	}
}

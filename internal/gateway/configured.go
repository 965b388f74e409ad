package gateway

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/kv"
	"github.com/aether-gateway/gateway/internal/orchestrator"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/streams"
)

// Configured returns the options that a configuration sets. The caller adds the backends, the
// verifier and the other parts that need I/O to open.
func Configured(cfg *config.Config) Options {
	tasks := cfg.Tasks.Settings
	tasks.AuditOmitsCompleted = !cfg.Audit.CompletedTasks
	return Options{
		Placement: Placement(cfg), MaxRules: int(cfg.Rules.Max), Failures: failures(cfg), AutoCreate: cfg.Workspaces.AutoCreate, MemberGrace: cfg.Workspaces.MemberGrace,
		GraceAwaitsFinal: !cfg.IsSet("workspaces.member_grace"), UserAgents: cfg.Auth.UserAgents,
		GrantLimits: GrantLimits{
			PerSubject: int(cfg.Grants.MaxPerSubject), Lifetime: min(cfg.Grants.Lifetime, cfg.Grants.MaxLifetime), MaxLifetime: cfg.Grants.MaxLifetime,
		},
		TaskGrace:     max(cfg.Tasks.GraceWindow, time.Millisecond), // 0 would select the default
		StartDeadline: cfg.Tasks.StartDeadline, TaskRetention: cfg.Tasks.Retention, Keep: retentionOf(cfg),
		Settings:      tasks,
		Search:        cfg.Search.Enabled,
		StartAttempts: int32(cfg.Tasks.StartAttempts), StartBudgets: orchestrator.Budgets{
			Sender: int(cfg.Tasks.StartsPerSender), Workspace: int(cfg.Tasks.StartsPerWorkspace), Implementation: int(cfg.Tasks.StartsPerImplementation),
			SenderIsDefault: !cfg.IsSet("tasks.starts_per_sender"), WorkspaceIsDefault: !cfg.IsSet("tasks.starts_per_workspace"),
			ImplementationIsDefault: !cfg.IsSet("tasks.starts_per_implementation"),
		},
		PublicCards: cfg.HTTP.PublicCards, LogSegments: !cfg.EmbeddedLog(), SegmentBytes: SegmentBytes(cfg),
		MaxPayload: int(cfg.MaxPayload), MaxFileSize: int64(cfg.Files.MaxSize), CacheBytes: int(cfg.Streams.RecentBytes),
		Retention: cfg.Streams.Retention.MaxAge, RetentionBytes: int64(cfg.Streams.Retention.MaxBytes), MaxMessageIDs: int(cfg.Streams.MaxMessageIDs),
		Shared: broadcast.Limits{
			RingMessages: int(cfg.Runtime.Ring.Messages), RingBytes: int(cfg.Runtime.Ring.Bytes),
			RouteMessages: int(cfg.Runtime.Route.Messages), RouteBytes: int(cfg.Runtime.Route.Bytes), RoutePrincipals: int(cfg.Runtime.Route.Principals),
		},
		Pools: router.PoolOptions{
			Messages: int(cfg.Runtime.Group.Messages), Bytes: int(cfg.Runtime.Group.Bytes), MaxAttempts: int(cfg.Runtime.Group.MaxAttempts),
		},
		Retry: retry.Policy{
			MaxAttempts: int(cfg.Retry.MaxAttempts), MaxCrashes: int(cfg.Retry.MaxCrashes), InitialDelay: cfg.Retry.InitialDelay, MaxDelay: cfg.Retry.MaxDelay,
		},
		Tracked: outcome.Limits{MaxInFlight: int(cfg.Runtime.Tracked.MaxInFlight), Timeout: cfg.Runtime.Tracked.Timeout},
		Limits:  limitsOf(cfg), ByteQuota: int64(cfg.Limits.StoredBytesPerWorkspace), AddressQuota: int(cfg.Limits.AddressesPerWorkspace),
		Routes: cfg.Routes, Topics: cfg.Topics, Triggers: cfg.Triggers, MaxSchedules: int(cfg.Limits.SchedulesPerWorkspace),
		Keys: kv.Options{
			Keys: cfg.Limits.KeysPerWorkspace, Bytes: int64(cfg.Limits.KeyBytesPerWorkspace), CheckpointTTL: cfg.KV.CheckpointTTL,
			SharedScopes: cfg.KV.SharedScopes, Isolate: cfg.Workspaces.Isolate,
		},
		AdmissionRate: int(cfg.Admission.Rate), InitTimeout: cfg.Session.InitTimeout, WriteTimeout: cfg.Session.WriteTimeout, HeartbeatInterval: cfg.Session.HeartbeatInterval,
		KeepaliveTime: cfg.Session.KeepaliveTime, KeepaliveTimeout: cfg.Session.KeepaliveTimeout,
		Proxy:      proxy.Limits{MaxCalls: int(cfg.Proxy.MaxCalls), BufferBytes: int(cfg.Proxy.BufferBytes), IdleTimeout: cfg.Proxy.IdleTimeout},
		MaxUnacked: int(cfg.Session.MaxUnacked), MaxWindow: int(cfg.Session.MaxUnackedLimit), QueueBytes: int(cfg.Session.QueueBytes),
		BufferBytes: int64(cfg.Session.BufferBytes), RequestBytes: int64(cfg.Limits.RequestBytes),
		Reflection: cfg.GRPC.Reflection,
	}
}

// Placement returns the configured placement of addresses in partitions.
func Placement(cfg *config.Config) streams.Placement {
	p := streams.Placement{Partitions: int(cfg.Streams.Partitions)}
	for _, rule := range cfg.Streams.Placement {
		equals, begins := rule.Match()
		p.Rules = append(p.Rules, streams.Rule{Equals: equals, HasPrefix: begins})
	}
	return p
}

// failures returns the throttle of failed logins, or nil if it is off.
func failures(cfg *config.Config) *auth.Failures {
	if cfg.Auth.FailureRate == 0 {
		return nil
	}
	return auth.NewFailures(auth.FailuresOptions{Rate: float64(cfg.Auth.FailureRate)})
}

// limitsOf returns the configured rate and session limits.
func limitsOf(cfg *config.Config) limits.Options {
	rate := func(messages int64, bytes config.Size) limits.Rate {
		return limits.Rate{Messages: messages, Bytes: int64(bytes)}
	}
	user := rate(cfg.UserRate())
	return limits.Options{
		Identity: rate(cfg.Rate.Messages, cfg.Rate.Bytes), Source: rate(cfg.CredentialRate()), User: &user, Workspace: rate(cfg.WorkspaceRate()),
		SourceSessions: int(cfg.Limits.SessionsPerCredential), WorkspaceSessions: int(cfg.Limits.SessionsPerWorkspace),
	}
}

// SegmentBytes returns how much retention removes at once. It is 0 for the embedded log, which removes single entries.
func SegmentBytes(cfg *config.Config) int64 {
	if cfg.EmbeddedLog() {
		return 0
	}
	return int64(cfg.Streams.SegmentBytes)
}

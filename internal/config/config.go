package config

import (
	"time"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
)

// Mode selects the gateway's backends.
type Mode string

const (
	// Dev keeps everything in one directory and one process.
	Dev Mode = "dev"
	// Serve has the defaults for production. [Config.EmbeddedLog] and [Config.EmbeddedStore] say where its data is.
	Serve Mode = "serve"
)

// Size is a number of bytes.
type Size int64

// Config is a validated configuration. [Load] creates it, and it is read-only afterwards. The zero
// value is not usable.
type Config struct {
	Mode Mode

	GRPCAddr, HTTPAddr, OpsAddr string
	// ListenHost is already applied to the addresses.
	ListenHost string
	InstanceID string
	HTTP       struct {
		// Origins are the CORS origins allowed in addition to the gateway's own.
		Origins []Origin
		// PublicURL is empty for the listener's own address.
		PublicURL   string
		OtherHosts  Names
		PublicCards bool
	}
	DataDir string
	// PathsFromFile is already applied to the paths.
	PathsFromFile bool

	// The URLs include their passwords, also those read from files.
	Postgres struct {
		URL, PasswordFile string
		// DirectURL is empty unless URL names a transaction pooler.
		DirectURL string
		Migrate   bool
	}
	Retry struct {
		MaxAttempts, MaxCrashes int64
		InitialDelay, MaxDelay  time.Duration
	}
	Redis struct {
		URL, PasswordFile string
		// With SentinelURLs, the host of URL is the name of the master.
		SentinelURLs         []string
		SentinelPasswordFile string
		TLS                  ClientTLS
	}
	RabbitMQ struct {
		StreamURLs        []string
		PasswordFile      string
		TLS               ClientTLS
		RetentionByPolicy bool
	}

	JWT struct {
		KeyFiles []KeyFile
	}
	Auth struct {
		Issuer, Audience string
		Anonymous        bool
		Leeway           time.Duration
		JWKSURL          string
		JWKSIssuer       string
		// JWKSKinds is empty for all kinds but operator and viewer.
		JWKSKinds    Names
		Providers    []Provider
		JWKSRefresh  time.Duration
		JWKSMaxStale time.Duration
		Certificates []CertificateEntry
		// FailureRate is per second and address, 0 for no limit.
		FailureRate  int64
		UserAgents   AgentPatterns
		ScopeMetrics bool
	}
	TLS struct {
		CertFile, KeyFile, ClientCA string
	}

	MaxPayload Size
	Rate       struct {
		// Messages and Bytes are per identity and second, 0 for no limit.
		Messages int64
		Bytes    Size
		// Credential and Workspace are -1 for "auto"; see [Config.CredentialRate] and
		// [Config.WorkspaceRate].
		Credential, Workspace struct {
			Messages int64
			Bytes    Size
		}
	}
	Limits struct {
		// SessionsPerWorkspace and SessionsPerCredential are 0 for no limit.
		SessionsPerWorkspace, SessionsPerCredential int64
		// StoredBytesPerWorkspace and AddressesPerWorkspace are 0 for no limit.
		StoredBytesPerWorkspace Size
		AddressesPerWorkspace   int64
		// KeysPerWorkspace and KeyBytesPerWorkspace are 0 for no limit.
		KeysPerWorkspace     int64
		KeyBytesPerWorkspace Size
		RequestBytes         Size

		SchedulesPerWorkspace int64
	}
	KV struct {
		// CheckpointTTL is 0 for no expiry.
		CheckpointTTL time.Duration
		SharedScopes  bool
	}
	Admission struct {
		Rate int64
	}

	Streams struct {
		Partitions int64
		Placement  []Placement
		// SegmentBytes is the unit that retention removes.
		SegmentBytes Size
		// RecentBytes is the size of each stream's in-memory cache.
		RecentBytes Size
		// MaxMessageIDs bounds the ids that a gateway remembers for deduplication.
		MaxMessageIDs int64
		Retention     struct {
			// MaxAge and MaxBytes are per stream, 0 for no limit.
			MaxAge   time.Duration
			MaxBytes Size
		}
	}

	Session struct {
		MaxUnacked, MaxUnackedLimit int64
		InitTimeout, WriteTimeout   time.Duration
		HeartbeatInterval           time.Duration
		KeepaliveTime               time.Duration
		KeepaliveTimeout            time.Duration
		QueueBytes                  Size
		BufferBytes                 Size
	}

	Proxy struct {
		MaxCalls    int64
		BufferBytes Size
		IdleTimeout time.Duration
		Direct      bool
	}

	Runtime struct {
		MaxBytes Size
		Ring     struct {
			Messages int64
			Bytes    Size
		}
		Group struct {
			Messages, MaxAttempts int64
			Bytes                 Size
		}
		Route struct {
			Messages, Principals int64
			Bytes                Size
		}
		Tracked struct {
			MaxInFlight int64
			Timeout     time.Duration
		}
	}
	Tracing struct {
		// Endpoint is empty if the key is not set.
		Endpoint          string
		OneIn, CallsOneIn int64
	}
	Triggers []topology.Trigger
	Topics   []topology.Topic
	Routes   []topology.Route
	Webhooks []Webhook
	Hooks    []Hook
	Tasks    struct {
		StartDeadline, GraceWindow, Retention, MaxAge                               time.Duration
		StartAttempts, StartsPerSender, StartsPerWorkspace, StartsPerImplementation int64
		// CompletedRetention is negative for Retention.
		CompletedRetention time.Duration
		tasksettings.Settings
	}
	Conversations struct {
		// Retention is negative for auto; see [Config.ConversationRetention].
		Retention time.Duration
	}
	Search struct {
		Enabled bool
	}
	Files struct {
		// URL has the scheme file or s3, or is empty.
		URL     string
		MaxSize Size
	}
	Workspaces struct {
		AutoCreate  bool
		Isolate     bool
		MemberGrace time.Duration
	}
	Rules struct {
		Max int64
	}
	Grants struct {
		MaxPerSubject         int64
		Lifetime, MaxLifetime time.Duration
	}
	Audit struct {
		Retention      time.Duration
		CompletedTasks bool
	}
	Shutdown struct {
		Timeout time.Duration
	}
	GRPC struct {
		Reflection bool
	}
	Log struct {
		Level, Format string
	}

	sources         map[string]Source
	notes, warnings Problems
}

// Names is a list of keywords.
type Names []string

// KeyFile is a file with a key that verifies tokens.
type KeyFile struct {
	Path string
	// Alg is "HS256" for a file declared as a secret, or the algorithm of an RSA key, such as "PS256".
	// If it is empty, the file's name and content determine the algorithm.
	Alg string
}

// Placement gives the matching addresses a dedicated stream. It matches one Address, all addresses
// with a Prefix, or those with a Prefix in a Workspace.
type Placement struct {
	Address           string
	Prefix, Workspace string
}

package cli

import (
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/task/schedule"
)

// examineFeatures lists what a valid configuration leaves off, so that no user has to discover it.
func examineFeatures(r *report, cfg *config.Config, getenv func(string) string) {
	off := func(isOff bool, effect, key string) {
		if isOff {
			r.add(levelOff, effect+"; set "+key, "")
		}
	}
	r.ok("schedules use the time zones of IANA's release %s", schedule.Zones.Comment)
	traces, _ := app.TraceDestination(cfg, getenv) // examineTracing reports an error
	off(cfg.HTTP.PublicURL == "", "handlers cannot create callback URLs", "http.public_url")
	off(cfg.HTTP.PublicURL == "" && !cfg.EmbeddedLog(), "launched TypeScript replicas cannot move to another gateway", "http.public_url")
	off(app.FilesURL(cfg) == "", "calls cannot carry files, such as photos", "files.url")
	off(len(cfg.HTTP.Origins) == 0, "web pages of other origins cannot call the gateway", "http.cors.origins")
	off(!cfg.Workspaces.AutoCreate, "clients cannot use a workspace before `gateway workspace create`", "workspaces.auto_create")
	off(cfg.Limits.StoredBytesPerWorkspace == 0, "no quota keeps a workspace from filling the disk", "limits.stored_bytes_per_workspace")
	off(cfg.TLS.CertFile == "", "the ports have no TLS, so other machines need a proxy that has", "tls.cert_file")
	off(len(cfg.Auth.Providers) == 0 && cfg.Auth.JWKSURL == "", "users cannot sign in with an identity provider", "auth.providers")
	off(!cfg.HTTP.PublicCards, "A2A clients cannot read a public agent card without a credential", "http.public_cards")
	off(!cfg.Search.Enabled, "users and support staff cannot search chats", "search.enabled")
	off(len(cfg.Webhooks) == 0, "no webhook announces questions and ended calls", "webhooks")
	off(cfg.OpsAddr == config.Off, "no port serves the metrics", "ops_addr")
	off(traces.Endpoint == "", "the gateway exports no traces", "tracing.endpoint")
}

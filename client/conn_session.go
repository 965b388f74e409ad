package client

import (
	"runtime"
	"runtime/debug"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Session holds the parameters that the gateway returned at connect.
type Session struct {
	// ID is the session's id; it changes with each connection.
	ID string
	// Address is this principal's address, or "" if it has none.
	Address string
	// Resumed: the session resumed the previous one.
	Resumed bool
	// MaxPayload is the largest payload in bytes.
	MaxPayload int
	// Heartbeat is the longest silence to expect from the gateway.
	Heartbeat time.Duration
	// CredentialExpires is when the session ends unless the credential is renewed
	// within it; zero if it does not expire.
	CredentialExpires time.Time
	// Epoch increases with each session of the identity. Use it as a fencing token for
	// writes to other systems.
	Epoch uint64
	// History names the history of the gateway's store, or is empty if no gateway has named it. When it changes, a
	// restore may have undone the program's writes, and the client handles redelivered messages again.
	History string
	// ServerVersion is for display.
	ServerVersion string
	// PublicURL begins the gateway's A2A and MCP URLs. It is empty without [Options.Card].
	PublicURL string
}

func newSession(id Identity, ack *aetherv1.ConnectionAck) Session {
	s := Session{
		ID: ack.GetSessionId(), Address: id.address(ack.GetAssignedId()), Resumed: ack.GetResumed(), PublicURL: ack.GetPublicUrl(),
		MaxPayload:    int(min(ack.GetMaxPayloadBytes(), maxFrame-frameRoom)),
		Heartbeat:     milliseconds(ack.GetHeartbeatIntervalMs()),
		Epoch:         ack.GetEpoch(),
		History:       ack.GetHistoryId(),
		ServerVersion: ack.GetServerVersion(),
	}
	if ms := ack.GetCredentialExpiresAtMs(); ms > 0 {
		s.CredentialExpires = time.UnixMilli(ms)
	}
	return s
}

// buildInfo describes this program to the gateway's operators.
var buildInfo = sync.OnceValue(func() *aetherv1.BuildInfo {
	info := &aetherv1.BuildInfo{Runtime: runtime.Version(), Os: runtime.GOOS + "/" + runtime.GOARCH}
	if b, ok := debug.ReadBuildInfo(); ok {
		for _, s := range b.Settings {
			switch s.Key {
			case "vcs.revision":
				info.Commit = s.Value
			case "vcs.time":
				info.BuiltAt = s.Value
			}
		}
	}
	return info
})

package session

import (
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// The wire extensions; aether.v1.ExtensionDeclaration describes them.
const (
	extensionJobs  = "urn:aether:jobs"
	extensionFlow  = "urn:aether:flow"
	extensionTasks = "urn:aether:tasks"
	extensionCalls = "urn:aether:calls"
	extensionApps  = "urn:aether:apps"
	extensionLive  = "urn:aether:live"
	extensionFiles = "urn:aether:files"

	extensionJournal = "urn:aether:journal"
	extensionDeploys = "urn:aether:deploys"
	extensionReports = "urn:aether:reports"
	extensionViewers = "urn:aether:viewers"
	extensionDrain   = "urn:aether:drain"
	extensionDelays  = "urn:aether:delays"

	extensionOrder    = "urn:aether:order"
	extensionInbox    = "urn:aether:inbox"
	extensionWatchers = "urn:aether:watchers"
	extensionOutages  = "urn:aether:outages"
	extensionRecovery = "urn:aether:recovery"
	extensionTries    = "urn:aether:tries"
	extensionEdits    = "urn:aether:edits"
	extensionResults  = "urn:aether:results"
	extensionKeyless  = "urn:aether:keyless"

	extensionSchedules = "urn:aether:schedules"
)

var supportedExtensions = []string{extensionJobs, extensionFlow, extensionTasks, extensionCalls, extensionApps, extensionLive, extensionFiles, extensionJournal, extensionDeploys, extensionReports, extensionViewers, extensionDrain, extensionDelays, extensionOrder, extensionWatchers, extensionInbox, extensionOutages, extensionRecovery, extensionTries, extensionEdits, extensionResults, extensionKeyless, extensionSchedules, extensionLauncher, httpcall.Extension, httpcall.ServerExtension}

// negotiated reports whether the client declared a supported extension.
func (s *Session) negotiated(uri string) bool {
	return slices.ContainsFunc(s.extensions, func(e *aetherv1.NegotiatedExtension) bool {
		return e.GetSupported() && e.GetUri() == uri
	})
}

// declares reports whether an init frame declares an extension.
func declares(init *aetherv1.InitConnection, uri string) bool {
	return slices.ContainsFunc(init.GetExtensions(), func(d *aetherv1.ExtensionDeclaration) bool { return d.GetUri() == uri })
}

// negotiate returns the gateway's response to each extension that a client declares.
func negotiate(declared []*aetherv1.ExtensionDeclaration) ([]*aetherv1.NegotiatedExtension, error) {
	// The ConnectionAck repeats the declarations, and must fit the client's limit on a message.
	const maxExtensions, maxExtensionText = 64, 512
	if len(declared) > maxExtensions {
		return nil, status.Errorf(codes.InvalidArgument, "%d extensions declared; the limit is %d", len(declared), maxExtensions)
	}
	var list []*aetherv1.NegotiatedExtension
	for _, d := range declared {
		if n := len(d.GetUri()) + len(d.GetVersion()); n > maxExtensionText {
			return nil, status.Errorf(codes.InvalidArgument, "an extension's URI and version have %d bytes; the limit is %d", n, maxExtensionText)
		}
		if slices.Contains(supportedExtensions, d.GetUri()) {
			list = append(list, &aetherv1.NegotiatedExtension{Uri: d.GetUri(), Version: d.GetVersion(), Supported: true})
			continue
		}
		if d.GetRequired() {
			return nil, status.Errorf(codes.FailedPrecondition, "extension %.128q is required by the client and not supported", d.GetUri())
		}
		list = append(list, &aetherv1.NegotiatedExtension{Uri: d.GetUri(), Version: d.GetVersion(), RejectionReason: "not supported"})
	}
	return list, nil
}

// maxInstance bounds InitConnection.client_instance, in bytes.
const maxInstance = 64

// checkInstance rejects a client instance id that the store cannot keep.
func checkInstance(init *aetherv1.InitConnection) error {
	id := init.GetClientInstance()
	if len(id) > maxInstance || slices.Contains([]byte(id), 0) {
		return status.Errorf(codes.InvalidArgument, "client_instance must have at most %d bytes and no NUL", maxInstance)
	}
	return nil
}

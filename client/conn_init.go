package client

import (
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The wire extensions that the client declares; aether.v1.ExtensionDeclaration
// describes them.
const (
	extensionJobs    = "urn:aether:jobs"
	extensionFlow    = "urn:aether:flow"
	extensionTasks   = "urn:aether:tasks"
	extensionCalls   = "urn:aether:calls"
	extensionApps    = "urn:aether:apps"
	extensionJournal = "urn:aether:journal"
	extensionDeploys = "urn:aether:deploys"
	extensionReports = "urn:aether:reports"
	extensionViewers = "urn:aether:viewers"
	extensionDrain   = "urn:aether:drain"
	extensionDelays  = "urn:aether:delays"
	extensionOutages = "urn:aether:outages"
	extensionInbox   = "urn:aether:inbox"
	extensionLive    = "urn:aether:live"

	extensionWatchers  = "urn:aether:watchers"
	extensionSchedules = "urn:aether:schedules"
)

// init is the first frame of a stream.
func (c *Client) init(credential map[string]string, resume string) *aetherv1.InitConnection {
	init := &aetherv1.InitConnection{
		Credentials: credential, ResumeSessionId: resume, Workspace: c.startIn(),
		ClientSdk: "aether-go", ClientVersion: c.opts.Name, ClientBuildInfo: buildInfo(),
		ClientInstance: c.instance, Card: c.opts.Card, Liveness: aetherv1.Liveness_LIVENESS_ENFORCED,
		Extensions: []*aetherv1.ExtensionDeclaration{{Uri: extensionJobs}, {Uri: extensionFlow}, {Uri: extensionTasks}, {Uri: extensionCalls}, {Uri: extensionApps}, {Uri: extensionFiles}, {Uri: extensionLive}, {Uri: extensionJournal}, {Uri: extensionDeploys}, {Uri: extensionReports}, {Uri: extensionViewers}, {Uri: extensionOutages}, {Uri: extensionInbox}, {Uri: extensionDrain}, {Uri: extensionDelays}, {Uri: extensionSchedules}, {Uri: extensionWatchers}},
		Delivery: &aetherv1.DeliveryOptions{
			AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, MaxUnacked: uint32(c.opts.MaxUnacked), Echo: c.opts.Echo, Batch: true,
			Filters: c.filters.proto(), Prefetch: c.recv.firstPrefetch(), Durable: c.opts.Durable,
		},
	}
	init.Extensions = append(init.Extensions, c.httpExtensions()...)
	if c.opts.Identity.kind == kindOrchestrator {
		init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: extensionLauncher})
	}
	c.opts.Identity.claim(init)
	c.announceTasks(init)
	init.DrainTasks = c.served.drainAnnouncement()
	c.recovery.introduce(init)
	return init
}

func unsupported(extension string) *Error {
	e := refused(CodeNotImplemented, "the gateway does not support %s", extension)
	e.terminal = true
	return e
}

// callExtension is the extension that a request about calls needs.
func callExtension(usesApps bool) string {
	if usesApps {
		return extensionApps
	}
	return extensionCalls
}

// supports reports whether the gateway accepted an extension for this session.
func (l *link) supports(uri string) bool {
	return slices.ContainsFunc(l.accepted.GetNegotiatedExtensions(), func(e *aetherv1.NegotiatedExtension) bool {
		return e.GetSupported() && e.GetUri() == uri
	})
}

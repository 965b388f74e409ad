package client

import (
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// commonExtensions are the wire extensions that every client requires; aether.v1.ExtensionDeclaration describes them.
var commonExtensions = []string{
	"urn:aether:jobs", "urn:aether:flow", "urn:aether:tasks", "urn:aether:calls", "urn:aether:apps", "urn:aether:files",
	"urn:aether:live", "urn:aether:journal", "urn:aether:deploys", "urn:aether:reports", "urn:aether:viewers",
	"urn:aether:outages", "urn:aether:inbox", "urn:aether:drain", "urn:aether:delays", "urn:aether:schedules",
	"urn:aether:watchers", httpcall.Extension,
}

const extensionTries = "urn:aether:tries"

// optionalExtensions are declared by every client, and used only in a session that supports them.
var optionalExtensions = []string{
	extensionOrder,
	extensionResults,
	extensionTries,
	"urn:aether:keyless", // see [Client.Config]
}

// requiredExtensions returns the extensions that a client with these options declares, and needs in every session.
func (o *Options) requiredExtensions() []string {
	uris := slices.Clone(commonExtensions)
	if o.HTTPHandler != nil {
		uris = append(uris, httpcall.ServerExtension)
	}
	if o.Identity.kind == kindOrchestrator {
		uris = append(uris, "urn:aether:launcher")
	}
	if o.Recover {
		uris = append(uris, "urn:aether:recovery")
	}
	return uris
}

// declareExtensions adds the extensions to the first frame of a stream. It marks none as required, because the
// gateway's rejection would name only one of them, and not the remedy.
func (c *Client) declareExtensions(init *aetherv1.InitConnection) {
	for _, uri := range slices.Concat(c.opts.requiredExtensions(), optionalExtensions) {
		init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: uri})
	}
}

// checkExtensions returns a permanent error if the gateway has not accepted all required extensions.
func (l *link) checkExtensions() *Error {
	missing := slices.DeleteFunc(l.c.opts.requiredExtensions(), l.supports)
	if len(missing) == 0 {
		return nil
	}
	return &Error{
		Code: CodeNotImplemented, terminal: true,
		Message: "the gateway is older than 1.0.0, which this SDK requires: it lacks " + strings.Join(missing, ", ") + "; upgrade the gateway",
	}
}

// supports reports whether the gateway accepted an extension for this session.
func (l *link) supports(uri string) bool {
	return slices.ContainsFunc(l.accepted.GetNegotiatedExtensions(), func(e *aetherv1.NegotiatedExtension) bool {
		return e.GetSupported() && e.GetUri() == uri
	})
}

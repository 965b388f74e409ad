package proxy

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	// maxID bounds the request id, the method and the backend name, in bytes.
	maxID = 256
	// maxBody bounds the body bytes of one frame. It leaves room for the head in the 4 MiB that
	// gRPC clients accept.
	maxBody = 3 << 20
	// maxDepth is the number of nested calls at which the proxy assumes a loop.
	maxDepth = 8
)

// checkRequest rejects a request that no HTTP server could be given.
func checkRequest(m *aetherv1.ProxyHttpRequest) *httpcall.Error {
	path := m.GetPath()
	switch {
	case m.GetRequestId() == "":
		return httpcall.Errorf(httpcall.Invalid, "request_id is missing")
	case max(len(m.GetRequestId()), len(m.GetMethod()), len(m.GetBackendName())) > maxID:
		return httpcall.Errorf(httpcall.Invalid, "request_id, method and backend_name must have at most %d bytes", maxID)
	case m.GetProxyChainDepth() >= maxDepth:
		return httpcall.Errorf(httpcall.Denied, "proxy_chain_depth_exceeded: the call has passed the proxy %d times", m.GetProxyChainDepth())
	case !httpguts.ValidHeaderFieldName(m.GetMethod()) || m.GetMethod() == http.MethodConnect:
		return httpcall.Errorf(httpcall.Invalid, "the method %q is not supported", m.GetMethod())
	}
	if size := len(path) + headerBytes(m.GetHeaders()); size > httpcall.MaxHead {
		return httpcall.Errorf(httpcall.TooLarge, "the path and the headers have %d bytes; the limit is %d", size, httpcall.MaxHead)
	}
	if _, err := url.ParseRequestURI(path); err != nil || !strings.HasPrefix(path, "/") {
		return httpcall.Errorf(httpcall.Invalid, "the path %.128q must begin with a slash and be escaped", path)
	}
	if name, ok := invalidHeader(m.GetHeaders()); ok {
		return httpcall.Errorf(httpcall.Invalid, "the header %.128q has an invalid name or value", name)
	}
	return checkBody(len(m.GetBody()))
}

// checkResponse rejects a response that no HTTP client could be given.
func checkResponse(m *aetherv1.ProxyHttpResponse) *httpcall.Error {
	if m.GetStatusCode() < 200 || m.GetStatusCode() > 999 {
		return httpcall.Errorf(httpcall.Reset, "the target responded with the invalid status %d", m.GetStatusCode())
	}
	size := headerBytes(m.GetHeaders())
	name, invalid := invalidHeader(m.GetHeaders())
	for _, cookie := range m.GetMoreCookies() {
		if size += len(cookie) + 1; !httpguts.ValidHeaderFieldValue(cookie) {
			name, invalid = "Set-Cookie", true
		}
	}
	switch {
	case size > httpcall.MaxHead:
		return httpcall.Errorf(httpcall.Reset, "the response headers have %d bytes; the limit is %d", size, httpcall.MaxHead)
	case invalid:
		return httpcall.Errorf(httpcall.Reset, "the response header %.128q has an invalid name or value", name)
	}
	return checkBody(len(m.GetBody()))
}

func checkBody(size int) *httpcall.Error {
	if size > maxBody {
		return httpcall.Errorf(httpcall.TooLarge, "a frame has %d bytes of body; the limit is %d, so send it in chunks", size, maxBody)
	}
	return nil
}

func headerBytes(headers map[string]string) (size int) {
	for name, value := range headers {
		size += len(name) + len(value)
	}
	return size
}

func invalidHeader(headers map[string]string) (string, bool) {
	for name, value := range headers {
		if !httpguts.ValidHeaderFieldName(name) || !httpguts.ValidHeaderFieldValue(value) {
			return name, true
		}
	}
	return "", false
}

// reserved reports whether the proxy removes a caller's header. Some servers read an underscore as
// a hyphen. Connection could make a target's proxy drop the identity headers.
func reserved(name string) bool {
	begins := func(prefix string) bool {
		return len(name) >= len(prefix) && strings.EqualFold(strings.ReplaceAll(name[:len(prefix)], "_", "-"), prefix)
	}
	return begins("x-auth-") || begins("x-aether-") || strings.EqualFold(name, "Connection") || strings.EqualFold(name, "Upgrade")
}

// principalTypes are the names of the kinds in identity headers.
var principalTypes = map[string]string{
	acl.Agent.String(): "Agent", "task": "Task", acl.UniqueTask.String(): "Task", acl.Task.String(): "Task", acl.User.String(): "User",
	acl.Service.String(): "Service", acl.Bridge.String(): "Bridge", acl.Orchestrator.String(): "Orchestrator",
	acl.WorkflowEngine.String(): "WorkflowEngine", acl.MetricsBridge.String(): "MetricsBridge",
}

// readWrite is the access level of a caller in a workspace where it may send.
const readWrite = "20"

// stamp replaces a request's identity headers and its authorization. authority is the checked grant,
// or nil if the caller acts for itself.
func stamp(m *aetherv1.ProxyHttpRequest, p *acl.Principal, person, workspace string, authority *aetherv1.AuthorizationContext) {
	h := make(map[string]string, len(m.GetHeaders())+12)
	for name, value := range m.GetHeaders() {
		if !reserved(name) {
			h[name] = value
		}
	}
	m.Headers, m.AppWorkspace, m.Authorization = h, workspace, authority
	set := func(name, value string) {
		if value != "" {
			h[name] = value
		}
	}
	id, kind := p.Name(), principalTypes[p.Kind.String()]
	if p.Kind == acl.User {
		id = p.Address.UserID()
		person = id
	}
	set(httpcall.UserHeader, person)
	h["x-aether-actor-topic"], h[httpcall.CallerHeader] = p.Name(), p.Name()
	h["X-Auth-Actor-ID"], h["X-Auth-Actor-Type"] = id, kind
	set("X-Auth-Tenant-ID", workspace)
	if authority == nil {
		h["X-Auth-Authority-Mode"], h["X-Auth-User-ID"], h["X-Auth-Principal-Type"] = "direct", id, kind
		h["X-Auth-Workspace-Access"] = "0"
		if workspace != "" {
			h["X-Auth-Workspace-Access"] = readWrite
		}
		return
	}
	subject, grant := authority.GetSubject(), authority.GetResolved()
	id, kind = subject.GetPrincipalId(), principalTypes[subject.GetPrincipalType()]
	level := strconv.Itoa(int(grant.GetMaxAccessLevel()))
	h["X-Auth-Authority-Mode"], h["X-Auth-Grant-ID"] = authority.GetAuthorityMode(), authority.GetGrantId()
	h["X-Auth-User-ID"], h["X-Auth-Principal-Type"] = id, kind
	h["X-Auth-Subject-ID"], h["X-Auth-Subject-Type"] = id, kind
	h["X-Auth-Audience-ID"], h["X-Auth-Audience-Type"] = grant.GetAudienceId(), grant.GetAudienceType()
	h["X-Auth-Workspace-Access"], h["X-Auth-Max-Access-Level"] = level, level
	set("X-Auth-Root-Subject-ID", grant.GetRootSubject().GetPrincipalId())
	set("X-Auth-Root-Subject-Type", principalTypes[grant.GetRootSubject().GetPrincipalType()])
	set("X-Auth-Workspace-Scope", strings.Join(grant.GetWorkspaceScope(), ","))
}

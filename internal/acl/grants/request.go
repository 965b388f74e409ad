package grants

import (
	"cmp"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a grant. A request that exceeds one is rejected.
const (
	// MaxDepth is the maximum number of derived grants below a root grant.
	MaxDepth = 8

	maxWorkspaces   = 64
	maxPatterns     = 64
	maxPatternBytes = 8 << 10 // total bytes of all patterns
	maxOperations   = 32
	maxMeta         = 32
	maxMetaBytes    = 4096
	maxReason       = 512
	maxID           = 128
)

// The audience types that name a session or a task. The other audience types are principal types.
const (
	audienceSession = "session"
	audienceTask    = "task"
)

// request is the common form of a client's exchange and derive requests.
type request struct {
	workspaces                []string
	resources                 []*aetherv1.ACLAuthorityGrantResourceScopeEntry
	operations                []string
	level                     int32
	audienceType, audienceID  string
	whileActive               bool
	expiresAt, renewableUntil int64
	mayDelegate               bool
	hops                      int32
	reason                    string
	meta                      map[string]string
}

func fromExchange(r *aetherv1.AuthorityGrantExchangeRequest) *request {
	return &request{
		r.GetWorkspaceScope(), r.GetResourceScope(), r.GetOperationScope(), r.GetMaxAccessLevel(), r.GetAudienceType(), r.GetAudienceId(),
		r.GetValidWhileAudienceActive(), r.GetExpiresAt(), r.GetRenewableUntil(), r.GetMayDelegate(), r.GetRemainingHops(), r.GetReason(), r.GetMetadata(),
	}
}

func fromDerive(r *aetherv1.AuthorityGrantDeriveRequest) *request {
	return &request{
		r.GetWorkspaceScope(), r.GetResourceScope(), r.GetOperationScope(), r.GetMaxAccessLevel(), r.GetAudienceType(), r.GetAudienceId(),
		r.GetValidWhileAudienceActive(), r.GetExpiresAt(), r.GetRenewableUntil(), r.GetMayDelegate(), r.GetRemainingHops(), r.GetReason(), r.GetMetadata(),
	}
}

func fromDeriveForTarget(r *aetherv1.AuthorityGrantDeriveForTargetRequest) *request {
	return &request{
		operations: r.GetOperationScope(), level: r.GetMaxAccessLevel(), audienceType: r.GetAudienceType(), audienceID: r.GetAudienceId(),
		expiresAt: r.GetExpiresAt(), renewableUntil: r.GetRenewableUntil(), mayDelegate: r.GetMayDelegate(), hops: r.GetRemainingHops(), reason: r.GetReason(),
	}
}

func errArgument(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, format, args...)
}

func errGrantInvalid(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.GrantInvalid, format, args...)
}

// errWider rejects a grant that would allow more than its parent.
func errWider(what string) *wireerr.Error {
	return errGrantInvalid("%s would be wider than that of the parent grant", what)
}

// check validates the fields that do not depend on the subject, and normalises the audience
// type. After it, all numbers are in range.
func (req *request) check() *wireerr.Error {
	if err := req.checkScopes(); err != nil {
		return err
	}
	if _, known := levelNames[req.level]; !known {
		return errArgument("max_access_level is %d; expected 10 (read), 20 (read-write), 30 (manage) or 40 (admin)", req.level)
	}
	switch {
	case req.hops < 0 || req.hops > MaxDepth:
		return errArgument("remaining_hops is %d; expected 0 to %d", req.hops, MaxDepth)
	case req.hops > 0 && !req.mayDelegate:
		return errArgument("remaining_hops is %d, but may_delegate is not set", req.hops)
	case len(req.audienceID) > maxIdentity:
		return errArgument("audience_id is too long")
	}
	req.audienceType = strings.ToLower(req.audienceType)
	return cmp.Or(checkTime("expires_at", req.expiresAt), checkTime("renewable_until", req.renewableUntil), req.checkTexts())
}

// checkTime rejects a timestamp that could overflow later arithmetic.
func checkTime(what string, seconds int64) *wireerr.Error {
	const year9999 = 253402300799
	if seconds < 0 || seconds > year9999 {
		return errArgument("%s is %d, which is not a valid time in Unix seconds", what, seconds)
	}
	return nil
}

func (req *request) checkScopes() *wireerr.Error {
	if len(req.workspaces) > maxWorkspaces {
		return errArgument("workspace_scope has %d workspaces; the limit is %d", len(req.workspaces), maxWorkspaces)
	}
	for _, ws := range req.workspaces {
		if err := address.ValidWorkspace(ws); err != nil && ws != wildcard {
			return errArgument("workspace_scope: %v", err)
		}
	}
	if len(req.operations) > maxOperations {
		return errArgument("operation_scope has %d operations; the limit is %d", len(req.operations), maxOperations)
	}
	if _, unknown := operationsOf(req.operations); unknown != "" {
		return errArgument("operation_scope: %.64q is unknown; expected %s or *", unknown, strings.Join(operationNames, ", "))
	}
	patterns, err := req.patterns()
	if err != nil {
		return err
	}
	if n := len(strings.Join(patterns, "")); n > maxPatternBytes {
		return errArgument("resource_scope has %d bytes of patterns; the limit is %d", n, maxPatternBytes)
	}
	if _, err := compilePatterns(patterns); err != nil {
		return errArgument("%v", err)
	}
	return nil
}

// patterns returns the requested address patterns. An empty list means all addresses.
func (req *request) patterns() (all []string, err *wireerr.Error) {
	for _, r := range req.resources {
		switch strings.ToLower(r.GetResourceType()) {
		case "address", "topic":
		default:
			return nil, errArgument("resource_scope: the resource_type %.32q is unknown; expected address", r.GetResourceType())
		}
		if len(r.GetPatterns()) == 0 {
			return nil, errArgument("resource_scope: an entry has no patterns")
		}
		if all = append(all, r.GetPatterns()...); len(all) > maxPatterns {
			return nil, errArgument("resource_scope has more than %d patterns", maxPatterns)
		}
	}
	return all, nil
}

func (req *request) checkTexts() *wireerr.Error {
	if len(req.reason) > maxReason || strings.ContainsRune(req.reason, 0) {
		return errArgument("reason has more than %d bytes, or a zero byte", maxReason)
	}
	if len(req.meta) > maxMeta {
		return errArgument("metadata has %d keys; the limit is %d", len(req.meta), maxMeta)
	}
	size := 0
	for k, v := range req.meta {
		size += len(k) + len(v)
		if strings.ContainsRune(k, 0) || strings.ContainsRune(v, 0) {
			return errArgument("metadata has a zero byte")
		}
	}
	if size > maxMetaBytes {
		return errArgument("metadata has %d bytes; the limit is %d", size, maxMetaBytes)
	}
	return nil
}

// rootTimes returns the expiry and the renewal limit of a root grant.
func (req *request) rootTimes(now time.Time, lifetime, maxLifetime time.Duration) (expires, renewable time.Time, err *wireerr.Error) {
	expires = now.Add(lifetime)
	if req.expiresAt != 0 {
		expires = time.Unix(req.expiresAt, 0)
	}
	return req.checkTimes(now, expires, now.Add(maxLifetime))
}

// checkTimes returns the expiry and the renewal limit, if they are in order and no later than latest.
func (req *request) checkTimes(now, expires, latest time.Time) (time.Time, time.Time, *wireerr.Error) {
	renewable := expires
	if req.renewableUntil != 0 {
		renewable = time.Unix(req.renewableUntil, 0)
	}
	switch {
	case !now.Before(expires):
		return now, now, errArgument("expires_at is in the past")
	case renewable.Before(expires):
		return now, now, errArgument("renewable_until is before expires_at")
	case renewable.After(latest):
		return now, now, errArgument("the grant would last until %s; the limit is %s", formatTime(renewable), formatTime(latest))
	}
	return expires, renewable, nil
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// rootTerms returns the terms of a grant that the subject issues itself.
func (req *request) rootTerms(subject *acl.Principal) (terms, *wireerr.Error) {
	t := terms{Operations: req.operations, Level: cmp.Or(req.level, LevelWrite), Hops: req.hops, WhileActive: req.whileActive, Identity: subject.Name(), Reason: req.reason, Meta: req.meta}
	t.Patterns, _ = req.patterns()
	if req.mayDelegate && t.Hops == 0 {
		t.Hops = 1
	}
	covered := subject.Workspaces
	switch {
	case subject.Kind == acl.Bridge && covered.IsEmpty():
		covered = acl.All() // exempt from the workspace rule
	case subject.Kind.WorkspaceScoped() && subject.Kind != acl.User:
		covered = acl.Workspaces(subject.Workspace)
	}
	switch {
	case len(req.workspaces) > 0:
		t.Workspaces = workspaceNames(workspaceSet(req.workspaces))
	case subject.Kind == acl.User:
		if subject.Workspace == "" {
			return terms{}, errArgument("workspace_scope is missing, and the user has no current workspace")
		}
		t.Workspaces = []string{subject.Workspace}
	default:
		t.Workspaces = workspaceNames(covered)
	}
	switch {
	case len(t.Workspaces) == 0:
		return terms{}, errGrantInvalid("the credential covers no workspace in which the grant could be used")
	case len(t.Workspaces) > maxWorkspaces:
		return terms{}, errArgument("the credential covers %d workspaces; name at most %d in workspace_scope", len(t.Workspaces), maxWorkspaces)
	case !isSubset(workspaceSet(t.Workspaces), covered):
		return terms{}, errGrantInvalid("workspace_scope has a workspace that the credential does not cover")
	}
	if !subject.Kind.WorkspaceScoped() {
		t.CredentialWorkspaces = workspaceNames(covered)
		if len(t.CredentialWorkspaces) > maxWorkspaces {
			t.CredentialWorkspaces = t.Workspaces // the grant is not valid in the others anyway
		}
	}
	return t, nil
}

// childTerms returns the terms and times of a grant derived from parent. hops is how many more
// times parent may be delegated. childTerms rejects a request that is wider than the parent.
func (req *request) childTerms(parent *entry, hops int32, now time.Time) (t terms, expires, renewable time.Time, err *wireerr.Error) {
	p := &parent.terms
	t = terms{
		Workspaces: p.Workspaces, Patterns: p.Patterns, Operations: p.Operations, Level: cmp.Or(req.level, p.Level), Hops: req.hops,
		WhileActive: req.whileActive, Identity: p.Identity, CredentialWorkspaces: p.CredentialWorkspaces, Proof: p.Proof, Reason: req.reason, Meta: req.meta,
	}
	switch {
	case hops < 1:
		return t, now, now, errGrantInvalid("the grant may not be delegated")
	case t.Hops > hops-1 || req.mayDelegate && hops == 1:
		return t, now, now, errWider("remaining_hops")
	case req.mayDelegate && t.Hops == 0:
		t.Hops = hops - 1
	}
	if t.Level > p.Level {
		return t, now, now, errWider("max_access_level")
	}
	if len(req.workspaces) > 0 {
		t.Workspaces = workspaceNames(workspaceSet(req.workspaces))
		if !isSubset(workspaceSet(req.workspaces), parent.workspaces) {
			return t, now, now, errWider("workspace_scope")
		}
	}
	if len(req.operations) > 0 {
		t.Operations = req.operations
		if set, _ := operationsOf(req.operations); set&^parent.operations != 0 {
			return t, now, now, errWider("operation_scope")
		}
	}
	if patterns, _ := req.patterns(); len(patterns) > 0 {
		t.Patterns = patterns
		if !narrower(patterns, parent) {
			return t, now, now, errWider("resource_scope")
		}
	}
	expires = parent.ExpiresAt
	if req.expiresAt != 0 {
		expires = time.Unix(req.expiresAt, 0)
	}
	if expires.After(parent.ExpiresAt) {
		return t, now, now, errWider("expires_at")
	}
	if req.renewableUntil > ceilUnix(parent.RenewableUntil) {
		return t, now, now, errWider("renewable_until")
	}
	expires, renewable, err = req.checkTimes(now, expires, parent.RenewableUntil.Add(time.Second))
	if renewable.After(parent.RenewableUntil) {
		renewable = parent.RenewableUntil // clients see whole seconds, so the excess is under a second
	}
	return t, expires, renewable, err
}

func ceilUnix(t time.Time) int64 {
	s := t.Unix()
	if t.Nanosecond() > 0 {
		s++
	}
	return s
}

// narrower reports whether the parent's patterns match every address that patterns match. Each
// pattern must be covered by a single pattern of the parent.
func narrower(patterns []string, parent *entry) bool {
	if parent.patterns == nil {
		return true
	}
	all, err := compilePatterns(patterns)
	if err != nil || all == nil {
		return false
	}
	for _, p := range all {
		if !slices.ContainsFunc(parent.patterns, func(q *subject.Pattern) bool { return q.Covers(p) }) {
			return false
		}
	}
	return true
}

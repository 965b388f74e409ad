package grants

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Access levels of the protocol.
const (
	LevelRead   int32 = 10
	LevelWrite  int32 = 20
	LevelManage int32 = 30
	LevelAdmin  int32 = 40
)

var levelNames = map[int32]string{0: "none", LevelRead: "read", LevelWrite: "read_write", LevelManage: "manage", LevelAdmin: "admin"}

// wildcard matches all workspaces, operations or addresses in a scope.
const wildcard = "*"

// OperationTaskCreate is the operation of creating a task. The other operations have the names
// of the actions in access rules.
const OperationTaskCreate = "task:create"

// operationNames lists the operations that a scope may name.
var operationNames = func() (names []string) {
	for _, a := range acl.Actions() {
		if a != acl.ActionCall { // under a grant, a call is the creation of a task
			names = append(names, a.String())
		}
	}
	return append(names, OperationTaskCreate)
}()

// operations is a bit set, indexed like operationNames.
type operations uint32

const allOperations = ^operations(0)

func operation(name string) operations {
	if i := slices.Index(operationNames, name); i >= 0 {
		return 1 << i
	}
	return 0
}

func operationsOf(names []string) (set operations, unknown string) {
	if len(names) == 0 {
		return allOperations, ""
	}
	for _, name := range names {
		bit := operation(name)
		if name == wildcard {
			bit = allOperations
		}
		if bit == 0 {
			return 0, name
		}
		set |= bit
	}
	return set, ""
}

// Proof identifies the credential of the session that issued a grant, so that the grant ends
// when the credential is revoked. It holds no secret.
type Proof struct {
	Type        string `json:"type,omitempty"`
	KeyID       string `json:"key,omitempty"`
	ID          string `json:"id,omitempty"`
	Fingerprint string `json:"fingerprint,omitempty"`
	Subject     string `json:"subject,omitempty"`
	User        string `json:"user,omitempty"`
	// IssuedAt is in Unix seconds, or 0 if unknown.
	IssuedAt int64 `json:"issued_at,omitempty"`
}

// terms is the stored form of a grant's scope.
type terms struct {
	// Workspaces lists where the grant is valid. "*" means all of the subject's workspaces.
	Workspaces []string `json:"workspaces"`
	// Patterns limits the target addresses. Empty means all.
	Patterns []string `json:"patterns,omitempty"`
	// Operations limits the operations. Empty means all.
	Operations []string `json:"operations,omitempty"`
	Level      int32    `json:"level"`
	// Hops is how many more times the grant may be delegated.
	Hops int32 `json:"hops,omitempty"`
	// WhileActive makes the grant valid only while its audience is connected, or its task is open.
	WhileActive bool `json:"while_active,omitempty"`
	// Identity is the identity under which the subject's permissions are checked. For a user it
	// names a window.
	Identity string `json:"as"`
	// CredentialWorkspaces lists the workspaces of the subject's credential, for kinds that are not
	// workspace-scoped.
	CredentialWorkspaces []string          `json:"scope,omitempty"`
	Proof                *Proof            `json:"proof,omitempty"`
	Reason               string            `json:"reason,omitempty"`
	Meta                 map[string]string `json:"meta,omitempty"`
}

func (t *terms) encode() string {
	text, err := json.Marshal(t)
	if err != nil {
		panic("grants: terms cannot be encoded: " + err.Error()) // terms hold only strings and numbers
	}
	return string(text)
}

// parseTerms decodes stored terms. It rejects unknown fields, because a newer gateway may have
// used them to restrict the grant.
func parseTerms(text string) (terms, error) {
	var t terms
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&t); err != nil {
		return terms{}, fmt.Errorf("grants: the terms cannot be read: %w", err)
	}
	if d.More() || len(t.Workspaces) == 0 || t.Hops < 0 {
		return terms{}, errors.New("grants: invalid terms")
	}
	return t, nil
}

func workspaceSet(names []string) acl.WorkspaceSet {
	if slices.Contains(names, wildcard) {
		return acl.All()
	}
	return acl.Workspaces(names...)
}

// workspaceNames is the inverse of workspaceSet.
func workspaceNames(s acl.WorkspaceSet) []string {
	if s.IsAll() {
		return []string{wildcard}
	}
	return s.Names()
}

// isSubset reports whether a is a subset of b.
func isSubset(a, b acl.WorkspaceSet) bool {
	if b.IsAll() {
		return true
	}
	if a.IsAll() {
		return false
	}
	for _, ws := range a.Names() {
		if !b.Covers(ws) {
			return false
		}
	}
	return true
}

// compilePatterns returns nil if the list matches all addresses.
func compilePatterns(list []string) ([]*subject.Pattern, error) {
	if len(list) == 0 || slices.Contains(list, wildcard) {
		return nil, nil
	}
	all := make([]*subject.Pattern, len(list))
	for i, text := range list {
		p, err := policy.AddressPattern("resource_scope", text)
		if e, ok := errors.AsType[*policy.InvalidError](err); ok {
			return nil, fmt.Errorf("%s %s", e.Field, e.Reason)
		} else if err != nil {
			return nil, err
		}
		all[i] = p
	}
	return all, nil
}

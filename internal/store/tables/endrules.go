package tables

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// workspacePrefixes are the prefixes that a workspace name follows, in addresses, identities
// and the names of keys. A uw address has the workspace at its end instead.
var workspacePrefixes = []string{
	"ag::", "tu::", "ta::", "tb::", "ga::", "gu::", "pg::", "event::", "metric::",
	"workspace::", "user_workspace::", "workspace_exclusive::", "user_workspace_shared::", "workspace_shared::",
}

// identityPrefixes are the prefixes of key names that continue with the owner's identity.
var identityPrefixes = []string{"global_exclusive::", "checkpoint::"}

// namesWorkspace reports whether a pattern names a workspace literally.
func namesWorkspace(pattern, workspace string) bool {
	for _, prefix := range identityPrefixes {
		if rest, ok := strings.CutPrefix(pattern, prefix); ok {
			pattern = rest
			break
		}
	}
	for _, prefix := range workspacePrefixes {
		rest, ok := strings.CutPrefix(pattern, prefix)
		if ok && (rest == workspace || strings.HasPrefix(rest, workspace+"::")) {
			return true
		}
	}
	return strings.HasPrefix(pattern, "uw::") && strings.HasSuffix(pattern, "::"+workspace)
}

// endRules deletes the rules that name a workspace, so that they do not apply to a new
// workspace of the same name. Rules that match it through a wildcard stay.
func endRules(w Writer, workspace string) error {
	if _, err := takeNumbers(w, rulesCounter, 1); err != nil {
		return err
	}
	all, err := readRules(w, selectAllRules)
	if err != nil {
		return err
	}
	var total int64
	for _, r := range all {
		if !namesWorkspace(r.Address, workspace) && !namesWorkspace(r.Principal, workspace) {
			continue
		}
		changed, err := w.Exec(deleteRule, r.ID)
		if err != nil {
			return err
		}
		total += changed
	}
	return signalIfChanged(w, total, nil, store.SubjectRules)
}

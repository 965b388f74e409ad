package query

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// hiddenReason matches a [machine.HiddenReason] or a [machine.HiddenTaskReason], with its id as the group.
var hiddenReason = regexp.MustCompile(`(?:` + machine.HiddenReason("") + `|` + machine.HiddenTaskReason("") + `)([0-9a-f-]{36})`)

// RevealCauses replaces the hidden reasons of some calls with their causes, for an operator. A cause may in turn
// quote the hidden reason of a child. The calls must not be written afterwards.
func (s *Service) RevealCauses(ctx context.Context, calls []store.Task) error {
	for range s.o.MaxTreeDepth + 1 {
		quoting := map[string][]*store.Task{}
		for i := range calls {
			if match := hiddenReason.FindStringSubmatch(calls[i].Reason); match != nil {
				quoting[match[1]] = append(quoting[match[1]], &calls[i])
			}
		}
		causes, err := s.o.Store.LastCauses(ctx, slices.Collect(maps.Keys(quoting)))
		if err != nil || len(causes) == 0 {
			return err
		}
		for id, cause := range causes {
			for _, t := range quoting[id] {
				t.Reason = diagnostic.Clean(strings.Replace(t.Reason, hiddenReason.FindString(t.Reason), cause, 1), diagnostic.MaxReason)
			}
		}
	}
	return nil
}

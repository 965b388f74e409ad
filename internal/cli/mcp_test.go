//go:build integration

package cli

import "testing"

func TestToolFlagsFailClosed(t *testing.T) {
	t.Parallel()
	for _, flags := range []joinMCPFlags{
		{Tools: []string{""}},
		{Approve: []string{""}},
		{Approve: []string{"refund"}},
		{Approve: []string{"refund=maria,"}},
		{Approve: []string{"refund=ag::shop::assistant::1"}},
		{Approve: []string{"refund=maria,purge=maria"}},
		{Approve: []string{"refund=sv::web#maria,purge=maria"}},
		{Approve: []string{"refund=maria"}, Tools: []string{"search"}},
		{Approve: []string{"refund=maria"}, ApprovalTimeout: "0"},
	} {
		if _, err := flags.policy(); err == nil {
			t.Errorf("%+v is accepted", flags)
		}
	}
}

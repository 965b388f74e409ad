//go:build integration || race

package openai_test

import (
	"strconv"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestSpentDailyBudgetSaysWhenToRetry(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	_, err := operator.ControlAgent(t.Context(), &adminv1.ControlAgentRequest{Address: "tb::shop::billing", TokensPerCallerDay: new(int64(1))})
	httpapitest.Check(t, err)
	ann := s.User("ann")
	ann.Post(completions, chat("outputs")).Want(200)
	header := ann.Post(completions, chat("hello")).Want(429).Header
	seconds, err := strconv.Atoi(header.Get("Retry-After"))
	if err != nil || seconds < 1 || seconds > 24*60*60 || header.Get("X-Should-Retry") != "false" {
		t.Errorf("the headers are %v", header)
	}
}

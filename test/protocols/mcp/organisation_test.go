//go:build integration

package mcp

import (
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// wantAudit waits until each pattern matches a line of the audit log.
func (s *shop) wantAudit(patterns ...string) {
	s.t.Helper()
	var log string
	for _, pattern := range patterns {
		record := regexp.MustCompile(pattern)
		testwait.Eventually(s.t, "the audit record "+pattern, func() bool {
			if !record.MatchString(log) {
				log = s.Operator(s.t).Run(s.t, "audit", "list", "--limit", "500", "--timeout", "60s")
			}
			return record.MatchString(log)
		})
	}
}

func TestSuccessorApprovesTheOpenRequests(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--approve", "refund=maria", "--self-approval", "deny")
	ann, gus, operator := s.customer("ann"), s.customer("gus"), s.Operator(t)
	reassign := func(flags string) []string {
		return strings.Fields("calls reassign --timeout 60s --approver maria --new-approver " + flags)
	}
	for _, restarts := range []bool{false, true} {
		answer := ann.send(assistant, "refund {}")
		ann.asked(answer)
		if restarts {
			s.connector.stop(syscall.SIGTERM)
			s.startConnector("--approve", "refund=gus")
		}
		if got := operator.Expect(t, 1, reassign("ann --yes")...); !strings.Contains(got, "ann has made this request") {
			t.Errorf("to the requester: %s", got)
		}
		wantPrefix(t, operator.Run(t, reassign("gus --to crm --workspace shop --yes")...), "reassigned 1 call")
		gus.decide("approve")
		testwait.Eventually(t, "the answer", func() bool { _, err := answer.Text(ann.ctx); return err == nil })
	}
	s.wantLedger("refund{}", "refund{}")
	s.wantAudit(`calls reassign .* from "maria" to "gus"`, `us::gus\S* +reply .* the tool "refund" for "ann".*"approve"`)
}

func TestRuleStopsAToolWhoseApprovalIsOpen(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--approve", "refund=maria")
	ann, maria := s.customer("ann"), s.customer("maria")
	answer := ann.send(assistant, "refund {}")
	ann.asked(answer)
	s.operate("rule", "add", "deny", "--action", "call", "--principal", "us::ann::*", "--address", "tb::shop::crm")
	maria.decide("approve")
	wantPrefix(t, ann.read(answer), "refused")
	maria.use("purge {}")
	s.wantLedger("purge{}")
	s.wantAudit(`refusal .* the tool "refund" for "ann"`)
}

func TestAuditNamesEachToolAndItsUser(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--tools", "whoami,person,refund", "--approve", "refund=maria")
	s.operate("rule", "add", "deny", "--action", "call", "--principal", "us::eve::*", "--address", "tb::shop::crm")
	ann, eve := s.customer("ann"), s.customer("eve")
	ann.use("whoami {}")
	ann.use("person {}")
	s.service("web").endUser("bob").use("person {}")
	if _, err := eve.send(assistant, "person {}").Text(eve.ctx); err == nil {
		t.Error("the rule has no effect")
	}
	for _, use := range [][2]string{{"ann", "purge"}, {"ann", "refund"}, {"eve", "whoami"}} {
		s.do(s.user(use[0], "shop"), s.request(s.toolsURL, toolCall(use[1])))
	}
	s.do(s.user("hal", "shop"), s.request(s.toolsURL, toolCall("whoami")))
	s.wantAudit(
		` ok .*"whoami" for "ann"`, ` ok .*"person" for "ann"`, ` ok .*"person" for "sv::web#bob"`, ` ok .*"whoami" for "hal"`,
		`refusal .*"person" for "eve"`, `refusal .*"purge" for "ann"`, `refusal .*"refund" for "ann"`, `refusal .*"whoami" for "eve"`,
	)
}

func TestRuleStopsAnApprovedToolThatWaitsForItsServer(t *testing.T) {
	t.Parallel()
	g, args := startGateway(t), overHTTP(t, "sessions")
	s := &shop{gateway: g, server: args[:2]}
	server := start(t, nil, args[3:]...)
	g.awaitURL(args[1])
	s.startConnector("--approve", "echo=maria")
	s.startAssistant()
	ann := s.customer("ann")
	answer := ann.send(assistant, "echo {}")
	ann.asked(answer)
	server.stop(syscall.SIGKILL)
	s.customer("maria").decide("approve")
	s.operate("rule", "add", "deny", "--action", "call", "--principal", "us::ann::*", "--address", "tb::shop::crm")
	start(t, nil, args[3:]...)
	wantPrefix(t, ann.read(answer), "refused")
}

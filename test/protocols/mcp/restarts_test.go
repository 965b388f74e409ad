//go:build integration

package mcp

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Each round approves some refunds, and stops one process at a random point among the approvals.
func TestApprovedRefundsSurviveRestarts(t *testing.T) {
	t.Parallel()
	const perRound = 5
	rounds, random := testtier.Size(3, 40), rand.New(rand.NewPCG(1, 2))
	args := overHTTP(t, "sessions")
	s := &shop{gateway: startGateway(t), server: args[:2], ledger: filepath.Join(t.TempDir(), "ledger")}
	startServer := func() *process {
		defer s.awaitURL(args[1])
		return start(t, nil, append(args[3:], ledgerOption, s.ledger)...)
	}
	server := startServer()
	s.startConnector("--approve", "refund=maria")
	s.startAssistant()
	ctx, cancel := context.WithTimeout(t.Context(), testtier.Size(testtier.HangGuard, 10*time.Minute))
	defer cancel()
	ann, maria := customer{s.customer("ann").Client, t, ctx}, s.customer("maria")
	var answers []*client.Answer
	for round := range rounds {
		for range perRound {
			answer := ann.send(assistant, fmt.Sprintf(`refund {"order":%d}`, len(answers)))
			ann.asked(answer)
			answers = append(answers, answer)
		}
		var open []*client.Question
		for q, err := range maria.Questions(ctx, "shop") {
			must(t, err)
			open = append(open, q)
		}
		if len(open) != perRound {
			t.Fatalf("round %d has %d questions", round, len(open))
		}
		approve := func(questions []*client.Question) {
			for _, q := range questions {
				must(t, q.Reply(ctx, "approve"))
			}
		}
		at, signal := random.IntN(perRound), []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM}[random.IntN(2)]
		approve(open[:at])
		time.Sleep(time.Duration(random.IntN(5000)) * time.Microsecond)
		switch testtier.Size(round, random.IntN(3)) {
		case 0:
			server.stop(signal)
			approve(open[at:])
			time.Sleep(time.Duration(200+random.IntN(500)) * time.Millisecond)
			server = startServer()
		case 1:
			s.connector.stop(signal)
			approve(open[at:])
			s.startConnector("--approve", "refund=maria")
		default:
			must(t, s.Restart(signal))
			approve(open[at:])
		}
	}
	var results []string
	for _, answer := range answers {
		results = append(results, ann.read(answer)) // a second question is an error
	}
	ledger, err := os.ReadFile(s.ledger)
	must(t, err)
	var unknown [2]int
	for order, result := range results {
		line := fmt.Sprintf(`refund{"order":%d}`, order)
		switch runs := strings.Count(string(ledger), line); {
		case runs <= 1 && strings.HasPrefix(result, "unknown") && !strings.Contains(result, "cannot connect"):
			unknown[runs]++
		case runs != 1 || result != line:
			t.Errorf("the refund %d has run %d times, with the result %q", order, runs, result)
		}
	}
	t.Logf("%d refunds; of those with an unknown outcome, %d have run and %d have not", len(results), unknown[1], unknown[0])
}

package main

import (
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// testSite returns a site without servers, for deployments.
func testSite(t *testing.T) *site {
	t.Helper()
	binary := testservices.Gateway(t)
	dir, err := os.MkdirTemp("", "bench-") //nolint:usetesting // the path of t.TempDir is too long for data_dir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	s := newSite(dir, options{})
	s.binary = binary
	s.token, s.key, err = mint(s.dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func testDeployment(t *testing.T, system string) *deployment {
	t.Helper()
	d, err := testSite(t).deploy(t.Context(), system)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

func planOf(t *testing.T, args ...string) ([]cell, options) {
	t.Helper()
	o, err := parseFlags(args)
	if err != nil {
		t.Fatal(err)
	}
	return plan(o), o
}

// Each isolated cell moves all its messages on real servers, at a tiny size.
func TestIsolatedCellsDeliverEveryMessage(t *testing.T) {
	t.Parallel()
	messages := map[string]uint64{
		cellSmall: 1600, cellLarge: 48, cellDialogue: 8, cellFleet: 80, cellSenders4: 48, cellSenders32: 192, cellReturn: 20, cellReturn10x: 20,
		cellLargeReplicated: 48, cellDialogueReplicated: 8, cellConnections32: 192, cellStalled: 96, cellOffline: 80,
	}
	cells, _ := planOf(t, "-shrink=125", "-cells=jetstream,stalled,offline", "-systems=embedded,jetstream,jetstream-sync")
	if len(cells) != len(messages) {
		t.Fatalf("the plan has the cells %v", names(cells))
	}
	for _, c := range cells {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			rounds := 1
			if c.Name == cellReturn { // its rounds share a deployment
				rounds = 3
			}
			measured, err := testSite(t).measure(t.Context(), c, rounds, io.Discard)
			if err != nil {
				t.Fatal(err)
			}
			for _, system := range c.Systems {
				for round := range rounds {
					if o := measured.Rounds[system][round]; o.Messages != messages[c.Name] || o.Faults.any() {
						t.Errorf("%s: %d messages, want %d; faults: %s", system, o.Messages, messages[c.Name], o.Faults)
					}
				}
			}
			r := report{Results: []result{measured}}
			// offline is only a baseline, and of these systems only JetStream runs the replicated cells.
			if c.Name != cellOffline && c.subject() != "" && len(r.rows()) == 0 {
				t.Error("the report has no figure")
			}
			for _, w := range r.rows() {
				if w.verdict() != "" {
					t.Errorf("%s is judged at a reduced size", w.Measure)
				}
			}
		})
	}
}

func TestAuditFindsAnUndeliveredMessage(t *testing.T) {
	t.Parallel()
	for _, system := range []string{nameEmbedded, nameJetStream} {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			o, err := runTeam(t.Context(), testDeployment(t, system).sdk, 64, func(tm *team) (outcome, error) {
				sender, absent := newMember("sender"), newMember("absent")
				if err := tm.join(sender, absent); err != nil {
					return outcome{}, err
				}
				if err := tm.disconnect(absent); err != nil {
					return outcome{}, err
				}
				return outcome{}, tm.speaker(sender, absent)()
			})
			if !errors.Is(err, errUnacknowledged) || o.Faults.Lost != 1 {
				t.Errorf("error %v, faults: %s", err, o.Faults)
			}
		})
	}
}

func TestAuditFindsADeliveryWithoutAcknowledgement(t *testing.T) {
	t.Parallel()
	gateway := testDeployment(t, nameEmbedded).sdk.(aether)
	c, err := gateway.dial(t.Context(), "careless", nil)
	if err != nil {
		t.Fatal(err)
	}
	_, sendErr := c.Send(t.Context(), c.Address(), []byte("never acknowledged"))
	_, receiveErr := c.Receive(t.Context())
	if err := errors.Join(sendErr, receiveErr, c.Close(t.Context())); err != nil {
		t.Fatal(err)
	}
	if err := gateway.audit(t.Context(), []string{"careless"}); !errors.Is(err, errUnacknowledged) {
		t.Errorf("the audit returned %v", err)
	}
}

func TestTeamFindsDamagedAndRepeatedMessages(t *testing.T) {
	t.Parallel()
	tm, m := &team{filler: []byte("filler")}, newMember("receiver")
	payload := tm.payloadFor(m, nil)
	if err := errors.Join(tm.handle(m, payload), tm.handle(m, payload)); err != nil || m.faults() != (faults{Duplicates: 1}) {
		t.Errorf("error %v, faults: %s", err, m.faults())
	}
	for _, damaged := range [][]byte{nil, payload[:len(payload)-1], append(payload[:numberBytes:numberBytes], "filter"...)} {
		if err := tm.handle(m, damaged); !errors.Is(err, errDamaged) {
			t.Errorf("payload %q: error %v", damaged, err)
		}
	}
}

func TestComparisonsAtFullSizeHaveThreeRounds(t *testing.T) {
	t.Parallel()
	cells, o := planOf(t, "-cells=jetstream", "-rounds=1")
	if !slices.Equal(names(cells), versusNames) {
		t.Fatalf("the plan has the cells %v", names(cells))
	}
	for _, c := range cells {
		if n := c.turns(o.rounds); n != 3 {
			t.Errorf("%s has %d rounds", c.Name, n)
		}
	}
}

func TestReportJudgesTheTargetsAtFullSize(t *testing.T) {
	t.Parallel()
	cells, _ := planOf(t, "-cells=jetstream,stalled,stalled-10x")
	seconds := map[string]time.Duration{
		nameJetStream: 6, nameJetStreamSync: 24, nameRabbitMQ: 2, nameEmbedded: 12,
		nameRelayStream: 1, nameRelaySQLite: 11,
	}
	var r report
	for _, c := range cells {
		scale := time.Duration(1)
		if strings.HasSuffix(c.Name, "-10x") {
			scale = 2
		}
		rounds := map[string][]outcome{}
		for _, system := range c.Systems {
			took := scale * seconds[system] * time.Second
			rounds[system] = []outcome{{Took: took, Elapsed: took, Messages: 900, Grown: float64(scale * 101 << 20)}}
		}
		r.Results = append(r.Results, result{Cell: c, Rounds: rounds})
	}
	text := r.markdown()
	for _, want := range []string{
		"| RabbitMQ: one pair, 200000 × 256 B, 512 in flight | JetStream 6.00 s | 2.00 s | 3.00 | ≥ 2.00 | met |",
		"| dev: one pair, 6000 × 32 KiB | JetStream 6.00 s | 12.0 s | 0.50 | ≥ 0.80 | missed |",
		"| RabbitMQ: dialogue, 1000 turns of 1 KiB | the limit 1.00 s | 2.00 s | 0.50 | ≥ 0.90 | missed |",
		"| dev: dialogue, 1000 turns of 1 KiB | JetStream 6.00 s | 12.0 s | 0.50 |  |  |",
		"| dev: dialogue, 1000 turns of 1 KiB | JetStream, sync 24.0 s | 12.0 s | 2.00 |  |  |",
		"| dev: dialogue, 1000 turns of 1 KiB | the limit 11.0 s | 12.0 s | 0.92 | ≥ 0.90 | met |",
		"| RabbitMQ: fleet, 250 pairs, 40 turns of 1 KiB each | JetStream 6.00 s | 2.00 s | 3.00 | ≥ 3.00 | met |",
		"| dev: an agent returns to its 20 messages among 100000 of 1 KiB | JetStream 6.00 s | 12.0 s | 0.50 | ≥ 1.00 | missed |",
		"among 1000000 of 1 KiB | a tenth 2.00 s | 4.00 s | 2.00 | ≤ 1.50 | missed |",
		"| dev: memory growth, 60 stalled readers, 3 MiB each in 32 KiB messages |  | 101 MiB |  | ≤ 100 | missed |",
		"600 stalled readers, 3 MiB each in 32 KiB messages | a tenth 101 MiB | 202 MiB | 2.00 |  |  |",
		"| RabbitMQ: three nodes, dialogue, 1000 turns of 1 KiB | JetStream 6.00 s | 2.00 s | 3.00 | ≥ 1.00 | met |",
		"`dev` syncs before it confirms",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q", want)
		}
	}
	if t.Failed() {
		t.Log(text)
	}
}

//go:build integration

package compat

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The handlers of a fixture sleep for an hour, and the upgrade takes two. So their sleep is over, and a
// handler that sleeps again fails the test. A file that no call keeps would have expired too.
const fixtureSleep, upgradeTime = time.Hour, 2 * time.Hour

// shopText is the answer of the shop's handler, given the outcome of its wait.
func shopText(outcome string) string { return "paying;paid 10 €;" + outcome + ";shipped ten desks" }

// shopAnswers are the answers by request.
var shopAnswers = map[string]string{
	"question":           shopText("erin said yes to 1100000 bytes"),
	"sleep":              shopText("slept"),
	"parent of question": shopText("(" + shopText("erin said yes to 1100000 bytes") + ")"),
	"parent of sleep":    shopText("(" + shopText("slept") + ")"),
}

// shopEffects returns the side effects of an undisturbed run of [shop.begin] and [shop.finish].
func shopEffects() (effects []string) {
	for _, sdk := range sdks {
		for _, request := range append(slices.Collect(maps.Keys(shopAnswers)), "child's question", "child's sleep") {
			effects = append(effects, sdk+": "+request+": pay", sdk+": "+request+": ship")
		}
		effects = append(effects, sdk+": question: scan", sdk+": child's question: scan")
	}
	for _, adapter := range adapters {
		effects = append(effects, chatEffects(adapter)...)
	}
	return effects
}

// chatEffects returns the side effects of an undisturbed run of [shop.beginChats] and [shop.finishChats].
func chatEffects(adapter string) []string {
	effects := []string{adapter + ": pay", adapter + ": ship"}
	for _, input := range []string{"look+a photo", "again", "hello", "buy", "paid", "shipped", "thanks"} {
		effects = append(effects, adapter+": model after "+input)
	}
	return effects
}

// openCalls is the manifest of a fixture with applications.
type openCalls struct {
	Written time.Time
	// IDs are those of the calls, and Questions those of their open questions; both by "AGENT: REQUEST".
	IDs       map[string]string
	Questions map[string]uint64
	// Effects are the side effects that happened before the upgrade.
	Effects []string
}

var shopFixture = openFixtureKind{
	name: "applications", release: "0.3.0", fill: leaveCallsOpen,
	finish: func(t *testing.T, g *gateway, open openCalls) { g.startShop(t, current, fixtureSleep).finish(t, open) },
}

// The release's gateway and SDKs began these calls. The current ones finish them.
func TestReleasedApplicationsContinue(t *testing.T) {
	slow(t)
	shopFixture.expectContinues(t, "dev")
}

// openFixtureKind describes the fixtures dev-NAME and serve-NAME, which hold an application with open work.
type openFixtureKind struct {
	// release is the one that has recorded them.
	name, release string
	fill          filler
	// finish completes the work on the current gateway.
	finish func(*testing.T, *gateway, openCalls)
	// before are further settings of the release's gateway, and after those of the current one.
	before, after []string
}

// expectContinues finishes the application in the recorded fixture of each mode.
func (k openFixtureKind) expectContinues(t *testing.T, modes ...string) {
	t.Helper()
	r := releaseNamed(k.release)
	for _, name := range modes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fixture := r.file(name + "-" + k.name)
			fixtureModes[name].update(t, r, fixture, k.fill, k.before...)
			k.finishFixture(t, fixtureModes[name], fixture)
		})
	}
}

func (k openFixtureKind) finishFixture(t *testing.T, mode fixtureMode, fixture string) {
	t.Helper()
	open := readJSON[openCalls](t, filepath.Join(fixture, "manifest.json"))
	k.finish(t, mode.open(t, fixture, newShift(open.Written, upgradeTime), k.after...), open)
}

// These runs have no upgrade, so they are also the control for the expected answers and effects.
func TestApplicationsWorkAcrossVersions(t *testing.T) {
	slow(t)
	exercise := func(t *testing.T, g *gateway, sdkVersion version) {
		s := g.startShop(t, sdkVersion, 50*time.Millisecond)
		s.finish(t, s.begin(t))
		for _, sdk := range sdks {
			equal(t, "output of the caller in "+sdk, s.order(t, sdk), []string{"Ship?", shopAnswers["question"], "a receipt"})
		}
	}
	t.Run("released SDKs on dev", func(t *testing.T) {
		t.Parallel()
		exercise(t, startDev(t, testservices.Gateway(t), t.TempDir()), newest().version)
	})
	t.Run("released SDKs on serve", func(t *testing.T) {
		t.Parallel()
		exercise(t, newServers(t).serve(t, testservices.Gateway(t), "AETHER_FILES_URL="+t.TempDir()), newest().version)
	})
	t.Run("released gateway", func(t *testing.T) {
		t.Parallel()
		exercise(t, startDev(t, try(newest().gateway()).or(t), t.TempDir()), current)
	})
}

// leaveCallsOpen fills a gateway of the release, and returns the manifest.
func leaveCallsOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	s := g.startShop(t, r.version, fixtureSleep)
	open := s.begin(t)
	testwait.Eventually(t, "a call and a child of each SDK sleep", func() bool {
		return len(g.list(t, "tasks list --status hibernated")) == 2*len(sdks)
	})
	time.Sleep(15 * time.Second) // The release packs finished output in the background.
	open.Written, open.Effects = time.Now().UTC().Truncate(time.Second), s.effects(t)
	return open
}

// begin makes each kind of call, and reads those that ask up to their question.
func (s *shop) begin(t *testing.T) openCalls {
	t.Helper()
	open := openCalls{IDs: map[string]string{}, Questions: map[string]uint64{}}
	for _, sdk := range sdks {
		for request := range shopAnswers {
			name := sdk + ": " + request
			answer := try(s.user.Call(s.user.ctx(), agentAddress(sdk), request, s.attachment(t, "order.txt", "ten desks"))).or(t)
			open.IDs[name] = answer.ID
			if strings.HasSuffix(request, "question") {
				s.awaitQuestion(t, open, name, answer)
			}
		}
	}
	for _, adapter := range adapters {
		s.beginChats(t, open, adapter)
	}
	return open
}

// beginChats leaves one conversation of an adapter idle, and one at the approval that follows a payment.
func (s *shop) beginChats(t *testing.T, open openCalls, adapter string) {
	t.Helper()
	s.expectText(t, adapter, s.chat(t, adapter, "idle", "look", s.attachment(t, "desk.png", "a photo")), "look+a photo")
	s.expectText(t, adapter, s.chat(t, adapter, "purchase", "hello"), "hello")
	answer := s.chat(t, adapter, "purchase", "buy")
	open.IDs[adapter+": buy"] = answer.ID
	s.awaitQuestion(t, open, adapter+": buy", answer)
}

// awaitQuestion reads an answer up to its question, and adds that to open.
func (s *shop) awaitQuestion(t *testing.T, open openCalls, name string, answer *client.Answer) {
	t.Helper()
	if got := read(s.user, answer); got.Code != client.CodeNeedsInput {
		t.Fatalf("%s: got %+v, want a question", name, got)
	}
	open.Questions[name] = answer.Question()
}

// finish ends the open calls, continues the conversations, and checks that each side effect has
// happened once.
func (s *shop) finish(t *testing.T, open openCalls) {
	t.Helper()
	listed := map[string]uint64{}
	for question, err := range s.user.Questions(s.user.ctx(), "") {
		check(t, err)
		listed[question.CallID] = question.ID
	}
	for name, id := range open.Questions {
		equal(t, "listed question of "+name, listed[open.IDs[name]], id)
	}
	for _, sdk := range sdks {
		for request, want := range shopAnswers {
			name := sdk + ": " + request
			answer := s.resume(t, open, name, "yes")
			s.expectText(t, name, answer, want)
			var files []string
			for _, file := range answer.Files() {
				files = append(files, file.Name+": "+string(try(file.Bytes(s.user.ctx())).or(t)))
			}
			equal(t, "files of "+name, files, []string{"receipt.txt: a receipt"})
		}
	}
	for _, adapter := range adapters {
		s.finishChats(t, open, adapter)
	}
	s.expectEffects(t, open, shopEffects())
}

// finishChats gives the approval, and continues both conversations of an adapter.
func (s *shop) finishChats(t *testing.T, open openCalls, adapter string) {
	t.Helper()
	s.expectText(t, adapter, s.resume(t, open, adapter+": buy", "approve"), "hello,buy,paid,shipped")
	s.expectText(t, adapter, s.chat(t, adapter, "purchase", "thanks"), "hello,buy,paid,shipped,thanks")
	s.expectText(t, adapter, s.chat(t, adapter, "idle", "again"), "look+a photo,again")
}

// expectEffects compares the side effects from before and after the upgrade with want, in any order.
func (s *shop) expectEffects(t *testing.T, open openCalls, want []string) {
	t.Helper()
	got := slices.Concat(open.Effects, s.effects(t))
	slices.Sort(got)
	equal(t, "side effects", got, slices.Sorted(slices.Values(want)))
}

// resume attaches to an open call. If that waits at a question, it replies with the id that the user
// has kept.
func (s *shop) resume(t *testing.T, open openCalls, name, reply string) *client.Answer {
	t.Helper()
	answer := try(s.user.Attach(s.user.ctx(), open.IDs[name])).or(t)
	if question, asks := open.Questions[name]; asks {
		equal(t, "code of "+name, read(s.user, answer).Code, client.CodeNeedsInput)
		check(t, answer.ReplyTo(s.user.ctx(), question, reply))
	}
	return answer
}

func (s *shop) attachment(t *testing.T, name, content string) client.CallOption {
	t.Helper()
	return client.WithFiles(try(s.user.Upload(s.user.ctx(), client.Upload{Name: name, Content: strings.NewReader(content)})).or(t))
}

func (s *shop) chat(t *testing.T, adapter, conversation, text string, options ...client.CallOption) *client.Answer {
	t.Helper()
	options = append(options, client.InConversation(adapter+"-"+conversation))
	return try(s.user.Call(s.user.ctx(), "tb::"+workspace+"::"+adapter, text, options...)).or(t)
}

func (s *shop) expectText(t *testing.T, name string, answer *client.Answer, want string) {
	t.Helper()
	equal(t, "answer of "+name, read(s.user, answer), outcome{Text: want})
}

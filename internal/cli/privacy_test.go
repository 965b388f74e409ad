//go:build integration

package cli

import (
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

var privacySeed = flag.Uint64("privacy-seed", 1, "the seed of the requests that TestNoOperationShowsAPersonsDataToOthers generates")

// variants is the number of random requests that an intruder derives from each frame of the tables.
const variants = 3

// intruder is a reader who may read no mark.
type intruder struct {
	*reader
	// identity is that of its session, or "" if it uses only HTTP.
	identity string
}

// Four people leave marks in the shop: the user ann, the end user eva, rita, whom an operator then removes, and fred,
// whose last token for the shop then expires. Rita and fred stay members of the workspace lab.
func TestNoOperationShowsAPersonsDataToOthers(t *testing.T) {
	t.Parallel()
	s := startTenants(t, "ann", "eva", "rita", "fred")
	ann := &person{reader: s.reader("ann", "user --user ann --workspace shop", "ann")}
	eva := &person{reader: s.reader("eva", "service --impl web --spec * --workspace shop", "eva")}
	eva.endUser = "eva"
	rita := &person{reader: s.reader("rita", "user --user rita --workspace shop --workspace lab", "rita")}
	fred := &person{reader: s.reader("fred", "user --user fred --workspace lab", "fred")}
	s.operate("workspace members shop --add fred") // so that no token has to last for exactly as long as he leaves his marks
	people, users := []*person{ann, eva, rita, fred}, []*person{ann, rita, fred}
	wantVerdicts(t, &visitor{t: t, g: s.g, token: ann.token})

	for _, p := range people {
		s.markCalls(p)
	}
	for _, p := range users {
		noError(t, p.dial(s.g.grpc, windowOf(p.name, "shop")))
		s.markSession(p)
	}
	s.markGrant(ann)
	s.wantMarks(people...)
	rita.leave()
	fred.leave()
	s.writeTo(rita)
	s.operate("workspace members shop --remove rita")
	expired := s.letExpire(fred)
	s.writeTo(fred)

	intruders := s.intruders(rita.token, expired)
	random := rand.New(rand.NewPCG(*privacySeed, 0))
	for _, in := range intruders {
		s.enter(in, users, random)
		s.pry(in, people, random)
	}
	s.pryAsOperators(intruders, people, random)

	// The work goes on while the intruders are connected, and have tried to subscribe to it.
	s.writeTo(ann)
	for _, p := range []*person{rita, fred, ann} { // ann is last, so her frames show that the gateway has sent the others
		s.goOn(p)
	}
	for _, kind := range []string{"broadcast", "window", "errand", "progress", "private", "live", "refusal", "end"} {
		ann.await("the assistant's work", "mark-ann-"+kind)
	}
	for _, in := range intruders {
		s.drain(in)
	}

	// Fred signs in to the shop again, and the intruders have destroyed nothing.
	fred.token = s.token("user --user fred --workspace shop")
	noError(t, fred.dial(s.g.grpc, windowOf("fred", "shop")))
	for _, kind := range []string{"window", "errand", "end"} {
		fred.await("his return", "mark-fred-"+kind)
	}
	s.wantMarks(ann, eva, fred)
}

// wantMarks is the control: each reading request gives a person's mark to the reader for whom it is meant.
func (s *tenants) wantMarks(people ...*person) {
	s.t.Helper()
	for _, p := range people {
		mark := p.fill("mark-$USER-")
		for _, request := range requestsOf(ownersRequests) {
			if response := p.fetch(p.fill(request)); !strings.Contains(response, mark) {
				s.t.Errorf("%s gets no mark from %s: %s", p.name, request, response)
			}
		}
		if p.endUser != "" {
			continue
		}
		for r, frames := range map[*reader][]string{p.reader: ownersFrames, s.assistant: agentsFrames} {
			for _, frame := range frames {
				if strings.HasPrefix(frame, "authority_grant_op") && !slices.Contains(p.ids, "$GRANT") {
					continue
				}
				id, response := r.request(p.fill(frame), nil)
				if strings.Contains(frame, "subscription_id") && !strings.Contains(response, "error") {
					response = r.await(frame, id, mark)
				}
				if !strings.Contains(response, mark) {
					s.t.Errorf("%s gets no mark of %s from %s: %s", r.name, p.name, frame, response)
				}
			}
		}
	}
}

func requestsOf(table map[string][]string) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(table)) {
		all = append(all, table[name]...)
	}
	return all
}

// writeTo sends a user messages and a task.
func (s *tenants) writeTo(p *person) {
	s.t.Helper()
	s.assistant.do(p.fill(`send{target_topic:"us::$USER::tab" payload:"mark-$USER-window"}`))
	s.assistant.do(p.fill(`send{target_topic:"uw::$USER::shop" payload:"mark-$USER-broadcast"}`))
	s.assistant.do(p.fill(`create_task{task_type:"errand" assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED target_agent_id:"us::$USER::tab"
		metadata{key:"a" value:"mark-$USER-errand"}}`))
}

// goOn makes the assistant report on a user's work, complete her task, and dead-letter her message. The gateway may reject any of that.
func (s *tenants) goOn(p *person) {
	s.t.Helper()
	for _, frame := range []string{
		`progress{task_id:"$TASK" attempt:1 summary:"mark-$USER-progress"}`,
		`progress{recipient:"us::$USER" summary:"mark-$USER-private"}`,
		`ack{nack{delivery_id:$DELIVERY requeue:true dead_letter:true chosen:true reason:"mark-$USER-refusal"}}`,
	} {
		s.assistant.peer.Up(parseFrame(s.t, p.fill(frame)))
	}
	s.assistant.request(p.fill(`append_task_events{task_id:"$RUNNING" turn:1 offset:1 events{kind:KIND_TEXT data:"mark-$USER-live"}}`), nil)
	s.assistant.request(p.fill(`send{target_topic:"us::$USER::tab" payload:"mark-$USER-late"}`), nil)
	s.assistant.request(p.fill(`task_op{op:OP_TYPE_COMPLETE task_id:"$TASK" result:"\"mark-$USER-end\""}`), nil)
}

// letExpire makes a user a former member of the shop who is in his grace, and returns his expired token.
func (s *tenants) letExpire(p *person) string {
	s.t.Helper()
	short := &reader{t: s.t, g: s.g, name: p.name, mayRead: p.mayRead}
	testwait.Eventually(s.t, "he connects before his token expires", func() bool {
		short.token = s.token("user --ttl 2s --workspace shop --user " + p.name)
		return short.dial(s.g.grpc, windowOf(p.name, "shop")) == nil
	})
	short.leave()
	s.operate("workspace members shop --clear-override " + p.name)
	testwait.Eventually(s.t, "his token expires", func() bool { return !strings.HasPrefix(short.fetch("GET /v1/ws/shop/agents"), "200") })
	return short.token
}

func (s *tenants) intruders(removed, expired string) []*intruder {
	endUser := func(r *reader, name string) *reader {
		r.endUser = name
		return r
	}
	return []*intruder{
		{s.reader("a stranger", "user --user eve --workspace shop"), windowOf("eve", "shop")},
		{s.reader("a user with an end user's name", "user --user eva --workspace shop"), windowOf("eva", "shop")},
		{endUser(s.reader("an end user with a user's name", "service --impl web --spec * --workspace shop"), "ann"), ""},
		{&reader{t: s.t, g: s.g, name: "a removed member", token: removed}, windowOf("rita", "lab")},
		{s.reader("a former member", "user --user fred --workspace lab"), windowOf("fred", "lab")},
		{&reader{t: s.t, g: s.g, name: "a former member's last token", token: expired}, ""},
		{s.reader("another tenant's bridge", "bridge --impl slack --spec 1 --workspace lab"), `bridge{implementation:"slack" specifier:"1"}`},
		{s.reader("another tenant's assistant", "agent --impl assistant --spec 1 --workspace lab"), `agent{workspace:"lab" implementation:"assistant" specifier:"1"}`},
		{endUser(s.reader("another tenant's backend", "service --impl web --spec * --workspace lab"), "eva"), `service{implementation:"web" specifier:"1"}`},
		{s.reader("another tenant's viewer", "viewer --workspace lab"), ""},
	}
}

// enter tries each user's window in the shop. It then opens the intruder's own session, and tries to move that to the shop.
func (s *tenants) enter(in *intruder, users []*person, random *rand.Rand) {
	s.t.Helper()
	addr := []string{s.g.grpc, "http://" + s.g.http}[random.IntN(2)]
	for _, p := range users {
		if in.dial(addr, windowOf(p.name, "shop")) == nil {
			s.t.Fatalf("%s has entered the shop as %s", in.name, p.name)
		}
	}
	if in.identity != "" {
		noError(s.t, in.dial(addr, in.identity))
		in.peer.Up(parseFrame(s.t, `switch_workspace{new_workspace_id:"shop"}`))
	}
}

// pry makes each request of the tables for each person, in both workspaces and in a random order.
func (s *tenants) pry(in *intruder, people []*person, random *rand.Rand) {
	s.t.Helper()
	var tries []func()
	planned := map[string]bool{}
	for _, p := range people {
		for _, workspace := range []string{"shop", "lab"} {
			names := p.names(workspace)
			for _, template := range slices.Concat(requestsOf(ownersRequests), requestsOf(changingRequests), ownersFrames, agentsFrames, changingFrames) {
				text := names.Replace(template)
				isFrame := !strings.Contains(text, " /")
				switch {
				case planned[text]:
				case !isFrame:
					tries = append(tries, func() { in.fetch(text) })
				case in.peer != nil:
					for _, change := range changesOf(requestIn(parseFrame(s.t, text)), names, random) {
						tries = append(tries, func() { in.request(text, change) })
					}
				}
				planned[text] = true
			}
		}
	}
	random.Shuffle(len(tries), func(i, j int) { tries[i], tries[j] = tries[j], tries[i] })
	for _, try := range tries {
		try()
	}
}

// changesOf returns the ways in which an intruder sends a request: as it is, with each other operation, and with random fields.
func changesOf(request protoreflect.Message, names *strings.Replacer, random *rand.Rand) []func(protoreflect.Message) {
	changes := []func(protoreflect.Message){nil}
	if op := request.Descriptor().Fields().ByName("op"); op != nil {
		for i, values := 0, op.Enum().Values(); i < values.Len(); i++ {
			if number := values.Get(i).Number(); number != request.Get(op).Enum() {
				changes = append(changes, func(m protoreflect.Message) { m.Set(op, protoreflect.ValueOfEnum(number)) })
			}
		}
	}
	for range variants {
		changes = append(changes, func(m protoreflect.Message) { vary(m, random, names, 0) })
	}
	return changes
}

// pryAsOperators makes the intruders call each RPC of the operators. As the control, a viewer of the shop calls them too.
func (s *tenants) pryAsOperators(intruders []*intruder, people []*person, random *rand.Rand) {
	s.t.Helper()
	conn := a2atest.Must(grpc.NewClient(s.g.grpc, grpc.WithTransportCredentials(insecure.NewCredentials())))(s.t)
	defer conn.Close()
	viewer := s.reader("the shop's viewer", "viewer --workspace shop", s.assistant.mayRead...)
	var showMarks []protoreflect.Name
	for _, m := range rpcsOf("aether.admin.v1") {
		for _, p := range people {
			request := dynamicpb.NewMessage(m.Input())
			if p != people[0] {
				vary(request, random, p.names("shop"), 0)
			}
			for _, name := range []protoreflect.Name{"task_id", "call_id"} {
				if field := m.Input().Fields().ByName(name); field != nil {
					request.Set(field, protoreflect.ValueOfString(p.fill("$RUNNING")))
				}
			}
			if field := m.Input().Fields().ByName("details"); field != nil && field.Kind() == protoreflect.BoolKind {
				request.Set(field, protoreflect.ValueOfBool(true))
			}
			for _, in := range intruders {
				in.invoke(conn, m, request)
			}
			if markPattern.MatchString(viewer.invoke(conn, m, request)) {
				showMarks = append(showMarks, m.Name())
			}
		}
	}
	for _, name := range []protoreflect.Name{"GetTask", "GetTranscript", "ListCalls"} {
		if !slices.Contains(showMarks, name) {
			s.t.Errorf("the shop's viewer gets no mark from %s", name)
		}
	}
}

// drain reads all that has been sent to an intruder's session, and ends it.
func (s *tenants) drain(in *intruder) {
	s.t.Helper()
	if in.peer == nil {
		return
	}
	if user := parseFrame(s.t, "init{"+in.identity+"}").GetInit().GetUser(); user != nil {
		// A window gets its messages in order, so an earlier one would arrive before this one.
		in.do(`send{target_topic:"us::` + user.GetUserId() + `::tab" payload:"the last message"}`)
		in.await("the assistant's work", "the last message")
	}
	in.leave()
}

// Command a2a-poet is an ordinary A2A server on the official Go library. It knows nothing of the
// gateway: `gateway join --a2a` gives it an address.
//
//	a2a-poet [HOST:PORT]
package main

import (
	"context"
	"iter"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2asrv"
)

type poet struct{}

// Execute streams a poem about the request, word by word.
func (poet) Execute(_ context.Context, x *a2asrv.ExecutorContext) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		if !yield(a2a.NewSubmittedTask(x, x.Message), nil) {
			return
		}
		poem := "You asked about " + x.Message.Parts[0].Text() + ".\nThe lights went out, the line went dead,\nand still you get each word I said.\n"
		for i, word := range strings.SplitAfter(poem, " ") {
			update := a2a.NewArtifactUpdateEvent(x, "poem", a2a.NewTextPart(word))
			update.Append = i > 0
			if !yield(update, nil) {
				return
			}
			time.Sleep(50 * time.Millisecond)
		}
		yield(a2a.NewStatusUpdateEvent(x, a2a.TaskStateCompleted, nil), nil)
	}
}

// Cancel ends a task.
func (poet) Cancel(_ context.Context, x *a2asrv.ExecutorContext) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		yield(a2a.NewStatusUpdateEvent(x, a2a.TaskStateCanceled, nil), nil)
	}
}

func main() {
	addr := "127.0.0.1:9000"
	if len(os.Args) > 1 {
		addr = os.Args[1]
	}
	mux := http.NewServeMux()
	mux.Handle("/", a2asrv.NewJSONRPCHandler(a2asrv.NewHandler(poet{})))
	mux.Handle(a2asrv.WellKnownAgentCardPath, a2asrv.NewStaticAgentCardHandler(&a2a.AgentCard{
		Name: "Poet", Description: "Writes a short poem.", Version: "1", Capabilities: a2a.AgentCapabilities{Streaming: true},
		SupportedInterfaces: []*a2a.AgentInterface{a2a.NewAgentInterface("http://"+addr+"/", a2a.TransportProtocolJSONRPC)},
		Skills:              []a2a.AgentSkill{{ID: "poem", Name: "Poem", Description: "Writes a poem about a topic.", Tags: []string{"poetry"}}},
	}))
	server := &http.Server{Addr: addr, Handler: mux, ReadHeaderTimeout: 10 * time.Second}
	log.Fatal(server.ListenAndServe())
}

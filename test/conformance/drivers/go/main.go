// Command go is the conformance suite's driver of the Go SDK.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/conformance"
)

type frame = conformance.Frame

func main() {
	for in := json.NewDecoder(os.Stdin); ; {
		var f frame
		if err := in.Decode(&f); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		f.Text, f.Key, f.Reason = strings.Repeat(spoil(f.Text), max(f.Repeat, 1)), spoil(f.Key), spoil(f.Reason)
		go run(f)
	}
}

func spoil(text string) string { return strings.ReplaceAll(text, conformance.Invalid, "\xff") }

var peers sync.Map // by name

func run(f frame) {
	p, _ := peers.LoadOrStore(f.Client, &peer{name: f.Client})
	result, err := p.(*peer).execute(context.Background(), f)
	if e, typed := errors.AsType[*client.Error](err); typed {
		result = frame{Code: string(e.Code), Reason: e.Message}
	} else if err != nil {
		result = frame{Code: "untyped", Reason: err.Error()}
	}
	result.ID = f.ID
	emit(result)
}

var output sync.Mutex

func emit(f frame) {
	output.Lock()
	defer output.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(f); err != nil {
		log.Fatal(err)
	}
}

// Package testpeer checks the messages between gateways against recorded samples, so that two releases can run
// side by side. Each package that declares a kind of message lists its messages in a test that calls [Check].
// docs/internals/compatibility.md says how to add a kind or a field.
package testpeer

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "append samples of new messages and fields to "+samplesFile)

// samplesFile has a line "KIND PART FORMAT PAYLOAD" for each sample of a package.
const samplesFile = "testdata/peer_messages.txt"

// Message is one part of a kind of message, such as its request or its response.
type Message struct {
	sample // as the working tree encodes it
	// verify checks the working tree against a recorded payload.
	verify func(payload string) error
}

type sample struct {
	heading
	payload string
}

type heading struct{ kind, part, format string }

func (h heading) String() string { return h.kind + " " + h.part + " " + h.format }

// Check verifies each sample of the package, and fails if a message has none. With the flag -update, it first
// appends the samples that are new. It never changes a recorded sample, so that flag cannot hide a break.
func Check(t *testing.T, messages ...Message) {
	t.Helper()
	samples, err := readSamples(".")
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		for _, m := range messages {
			if !slices.Contains(samples, m.sample) {
				samples = append(samples, m.sample)
			}
		}
	}
	err = compare(samples, messages)
	if err == nil && *update {
		err = writeSamples(samples)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func compare(samples []sample, messages []Message) error {
	var problems []error
	for _, s := range samples {
		i := slices.IndexFunc(messages, func(m Message) bool { return m.heading == s.heading })
		if i < 0 {
			problems = append(problems, fmt.Errorf("%s: the test lists no such message, but earlier gateways use it", s.heading))
		} else if err := messages[i].verify(s.payload); err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", s.heading, err))
		}
	}
	for _, m := range messages {
		if !slices.ContainsFunc(samples, func(s sample) bool { return s.heading == m.heading }) {
			problems = append(problems, fmt.Errorf("%s: the message has no sample; run this test with -update", m.heading))
		}
	}
	return errors.Join(problems...)
}

// readSamples returns the samples of the package in a directory.
func readSamples(dir string) (samples []sample, err error) {
	data, err := os.ReadFile(filepath.Join(dir, samplesFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for line := range strings.Lines(string(data)) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 4)
		if len(words) != 4 {
			return nil, fmt.Errorf("%s has the malformed line %q", samplesFile, line)
		}
		samples = append(samples, sample{heading{words[0], words[1], words[2]}, words[3]})
	}
	return samples, nil
}

func writeSamples(samples []sample) error {
	var data []byte
	for _, s := range samples {
		data = fmt.Appendln(data, s.heading, s.payload)
	}
	err := os.MkdirAll(filepath.Dir(samplesFile), 0o755)
	if err != nil {
		return err
	}
	return os.WriteFile(samplesFile, data, 0o644)
}

package streams

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

const (
	maxStreams  = 4096
	maxRuleText = 1024
)

// Rule gives the matching addresses their own partition. Exactly one field is set. Both compare the
// address byte by byte.
type Rule struct {
	// Equals matches one whole address.
	Equals string
	// HasPrefix matches every address that begins with it.
	HasPrefix string
}

func (r Rule) matches(address string) bool {
	if r.Equals != "" {
		return address == r.Equals
	}
	return r.HasPrefix != "" && strings.HasPrefix(address, r.HasPrefix)
}

// Placement maps addresses to partitions. It is fixed when a deployment is created (delivery rule
// C9), because another placement would look for backlogs in the wrong partitions. The zero value
// has one partition.
//
// Partitions 0 to Partitions-1 share the addresses by hash. One partition for each rule follows
// them. The methods are safe for concurrent use while the fields do not change.
type Placement struct {
	// Partitions is the number of partitions for addresses that match no rule. A value below 1
	// counts as 1.
	Partitions int
	// Rules are tried in order; the first match wins.
	Rules []Rule
}

func (p Placement) hashed() int { return max(p.Partitions, 1) }

// Of returns the partition of an address.
func (p Placement) Of(address string) int {
	for i := range p.Rules {
		if p.Rules[i].matches(address) {
			return p.hashed() + i
		}
	}
	return int(fnv1a(address) % uint64(p.hashed()))
}

// fnv1a is the 64-bit FNV-1a hash. Package hash/fnv would allocate.
func fnv1a(s string) uint64 {
	h := uint64(14695981039346656037)
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * 1099511628211
	}
	return h
}

// Count returns the total number of partitions.
func (p Placement) Count() int { return p.hashed() + len(p.Rules) }

// StreamName returns the name of a partition's stream. It is short, and does not depend on the
// addresses.
func (p Placement) StreamName(i int) string {
	if n := p.hashed(); i >= n {
		return fmt.Sprintf("aether.r%04d", i-n)
	}
	return fmt.Sprintf("aether.p%04d", i)
}

// DeadLetterStream is the name of the stream for dead letters (delivery rule S8). In a driver it
// follows the placement's partitions, as partition [Placement.Count].
const DeadLetterStream = "aether.dead"

// Fingerprint identifies the placement. Placements that map any address differently have different
// fingerprints.
func (p Placement) Fingerprint() string {
	h := sha256.New()
	fmt.Fprintf(h, "fnv1a64\n%d\n", p.hashed())
	for _, r := range p.Rules {
		fmt.Fprintf(h, "%q %q\n", r.Equals, r.HasPrefix)
	}
	sum := hex.EncodeToString(h.Sum(nil)[:8])
	return "p" + strconv.Itoa(p.hashed()) + "-r" + strconv.Itoa(len(p.Rules)) + "-" + sum
}

// Validate returns all problems of the placement.
func (p Placement) Validate() error {
	var problems []error
	if p.Partitions < 1 {
		problems = append(problems, fmt.Errorf("streams: partitions must be at least 1, not %d", p.Partitions))
	}
	if p.Count() > maxStreams {
		problems = append(problems, fmt.Errorf("streams: at most %d partitions and rules, not %d", maxStreams, p.Count()))
		return errors.Join(problems...)
	}
	for i, r := range p.Rules {
		text := r.Equals + r.HasPrefix
		switch {
		case (r.Equals == "") == (r.HasPrefix == ""):
			problems = append(problems, fmt.Errorf("streams: placement rule %d must name either a whole address or a prefix", i))
			continue
		case len(text) > maxRuleText:
			problems = append(problems, fmt.Errorf("streams: placement rule %d is longer than %d bytes", i, maxRuleText))
			continue
		}
		for j, earlier := range p.Rules[:i] {
			shadowed := earlier.HasPrefix != "" && strings.HasPrefix(text, earlier.HasPrefix)
			if shadowed || (r.Equals != "" && earlier.Equals == r.Equals) {
				problems = append(problems, fmt.Errorf("streams: placement rule %d (%q) is never reached: rule %d matches its addresses first", i, text, j))
				break
			}
		}
	}
	return errors.Join(problems...)
}

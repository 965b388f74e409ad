package journal

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"hash"
	"hash/crc32"
	"maps"
	"slices"
	"sync"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Piece is what the worker must send next for a call's output. One field is set.
type Piece struct {
	Event  *aetherv1.StoredEvent
	Repair *aetherv1.RepairOutput
}

// sameOutput reports whether two runs have written the same. Concurrent writers may interleave differently.
func sameOutput(a, b *aetherv1.OutputMark) bool {
	samePieces := a.GetPieces() != 0 && a.GetPieces() == b.GetPieces()
	return a.GetSize() == b.GetSize() && (samePieces || bytes.Equal(a.GetDigest(), b.GetDigest()))
}

func isText(e *aetherv1.StoredEvent) bool { return e.GetKind() == aetherv1.StoredEvent_KIND_TEXT }
func isFile(e *aetherv1.StoredEvent) bool { return !isText(e) && e.GetMediaType() == "" }

// contentOf returns what the digests cover. A replay need not have a file, so they omit its bytes.
func contentOf(e *aetherv1.StoredEvent) []byte {
	switch {
	case isText(e):
		return e.GetData()
	case isFile(e):
		return []byte("file ")
	}
	return fmt.Appendf(nil, "%s %d %s", e.GetMediaType(), len(e.GetData()), e.GetData())
}

// storedOutput is the stored output of one name. Its counts go down as this run repeats it.
type storedOutput struct {
	own         *aetherv1.OwnOutput
	text, parts hash.Hash
}

func (s *storedOutput) isRepeated() bool {
	return bytes.Equal(s.text.Sum(nil), s.own.GetTextSha256()) && bytes.Equal(s.parts.Sum(nil), s.own.GetPartsSha256())
}

// skip returns what an event adds to the stored output, or nil.
func (s *storedOutput) skip(e *aetherv1.StoredEvent) *aetherv1.StoredEvent {
	left := s.own.GetWritten()
	if !isText(e) {
		if left.GetParts() == 0 {
			return e
		}
		left.Parts--
		s.parts.Write(contentOf(e))
		return nil
	}
	n := min(left.GetTextBytes(), uint64(len(e.GetData())))
	left.TextBytes -= n
	s.text.Write(e.GetData()[:n])
	rest := e.GetData()[n:]
	for len(rest) > 0 && !utf8.RuneStart(rest[0]) { // this run's text differs from the stored one
		rest = rest[1:]
	}
	if len(rest) == 0 {
		return nil
	}
	return &aetherv1.StoredEvent{Kind: e.GetKind(), Name: e.GetName(), Data: rest}
}

// Transcript stands between the writers of a call and its output. It skips what earlier runs have stored.
// Before anything new follows, it checks that this run accounts for all of that, and otherwise repairs the
// output. A call without an order is not checked.
//
// It is safe for concurrent use. The caller sends the returned pieces in the order of its calls.
type Transcript struct {
	mu sync.Mutex

	// What this run has written outside its steps.
	size       uint64
	digest     hash.Hash
	name       string
	pieces     uint32
	concurrent bool
	marks      map[uint64]*aetherv1.OutputMark // at the sizes that a replay compares

	// What earlier runs have stored.
	own       map[string]*storedOutput
	unreached []*aetherv1.OutputSource
	relayed   map[string]uint64 // by child: the seq of the last event

	checking        bool
	skipped         []Piece // what a repair would send
	moved, diverged bool
	lacksFile       bool // a repair needed a file that this run did not upload
}

// NewTranscript returns the transcript of a call without stored output.
func NewTranscript() *Transcript {
	return &Transcript{digest: sha256.New(), own: map[string]*storedOutput{}, relayed: map[string]uint64{}, marks: map[uint64]*aetherv1.OutputMark{}}
}

// restore and restoreUnordered precede the handler, and need no lock.
func (t *Transcript) restore(page *aetherv1.JournalPage, order []*entry) {
	for _, own := range page.GetOwn() {
		t.expect(own)
	}
	for _, source := range page.GetSources() {
		t.relayed[source.GetChildId()] = source.GetChildSeq()
	}
	for _, e := range order {
		if e.GetKind() == kindShow {
			t.marks[e.GetOutput().GetSize()] = t.currentMark()
		}
	}
	t.unreached, t.checking = page.GetSources(), true
}

func (t *Transcript) restoreUnordered(page *aetherv1.CallJournal) {
	for _, written := range page.GetWritten() {
		t.expect(&aetherv1.OwnOutput{Written: written})
	}
	maps.Copy(t.relayed, page.GetRelayed())
}

func (t *Transcript) expect(own *aetherv1.OwnOutput) {
	own.Written = cmp.Or(own.GetWritten(), &aetherv1.WrittenOutput{})
	t.own[own.GetWritten().GetName()] = &storedOutput{own, sha256.New(), sha256.New()}
}

func (t *Transcript) locked(change func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	change()
}

func (t *Transcript) written() uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.size
}

func (t *Transcript) mark() *aetherv1.OutputMark {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.currentMark()
}

func (t *Transcript) currentMark() *aetherv1.OutputMark {
	mark := &aetherv1.OutputMark{Size: t.size, Digest: t.digest.Sum(nil)[:16]}
	if t.concurrent {
		mark.Pieces = t.pieces
	}
	return mark
}

// hasPassed reports whether this run's output has at some time been that of a SHOW.
func (t *Transcript) hasPassed(mark *aetherv1.OutputMark) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return sameOutput(mark, t.marks[mark.GetSize()])
}

// SkipsPart reports whether the next part of an output is stored. Add then takes a file without its upload.
func (t *Transcript) SkipsPart(name string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.own[name] != nil && t.own[name].own.GetWritten().GetParts() > 0
}

// Add takes an event of the handler, of a step or of a relayed child.
func (t *Transcript) Add(e *aetherv1.StoredEvent) []Piece {
	t.mu.Lock()
	defer t.mu.Unlock()
	if child := e.GetChildId(); child != "" {
		if e.GetChildSeq() <= t.relayed[child] {
			return nil
		}
		t.relayed[child] = e.GetChildSeq()
	}
	if e.GetStep() != "" || e.GetChildId() != "" {
		return append(t.settle(), Piece{Event: e})
	}
	t.note(e)
	added := e
	if stored := t.own[e.GetName()]; stored != nil {
		added = stored.skip(e)
	}
	if t.checking {
		t.skipped = append(t.skipped, Piece{Event: e})
	}
	if added == nil {
		return nil
	}
	if !t.lacksOnlyOthers(e.GetName()) {
		repair := t.settle()
		if repair != nil {
			return repair // it has the whole event
		}
	}
	return []Piece{{Event: added}}
}

func (t *Transcript) note(e *aetherv1.StoredEvent) {
	content := contentOf(e)
	if e.GetName() != t.name {
		t.name = e.GetName()
		t.digest.Write([]byte("\xff" + t.name + "\xff"))
	}
	t.digest.Write(content)
	t.pieces += crc32.Update(crc32.ChecksumIEEE([]byte(t.name)), crc32.IEEETable, content)
	if isText(e) {
		t.size += uint64(len(content))
	} else {
		t.size++
	}
	if t.marks[t.size] != nil {
		t.marks[t.size] = t.currentMark()
	}
}

func (t *Transcript) isRepeated() bool {
	for _, stored := range t.own {
		if !stored.isRepeated() {
			return false
		}
	}
	return true
}

// lacksOnlyOthers reports whether the check can wait, because only outputs of other names are not yet repeated.
func (t *Transcript) lacksOnlyOthers(name string) bool {
	return t.checking && len(t.unreached) == 0 && !t.isRepeated() && (t.own[name] == nil || t.own[name].isRepeated())
}

// ReachStep accounts for the output of a stored step, which returns if a repair has voided it.
func (t *Transcript) ReachStep(name string) []Piece {
	t.mu.Lock()
	defer t.mu.Unlock()
	source := &aetherv1.OutputSource{Step: name}
	valid := t.reach(source)
	if valid {
		return nil
	}
	return append(t.settle(), Piece{Repair: &aetherv1.RepairOutput{Restore: source}})
}

// ReachChild accounts for the output that earlier runs have relayed from a child.
func (t *Transcript) ReachChild(id string) {
	t.locked(func() { t.reach(&aetherv1.OutputSource{ChildId: id}) })
}

func (t *Transcript) reach(source *aetherv1.OutputSource) (found bool) {
	i := slices.IndexFunc(t.unreached, func(s *aetherv1.OutputSource) bool {
		return s.GetStep() == source.GetStep() && s.GetChildId() == source.GetChildId()
	})
	if i < 0 {
		return false
	}
	t.moved = t.moved || i > 0 || t.unreached[i].GetOwnBefore() != t.size
	t.unreached = slices.Delete(t.unreached, i, i+1)
	t.skipped = append(t.skipped, Piece{Repair: &aetherv1.RepairOutput{Restore: source}})
	return true
}

// ResetChild takes the reset of a relayed child. It reports whether the caller must void that child's output.
func (t *Transcript) ResetChild(id string, seq uint64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	last := t.relayed[id]
	if seq <= last {
		return false
	}
	t.relayed[id] = seq
	t.skipped = slices.DeleteFunc(t.skipped, func(p Piece) bool { return p.Repair.GetRestore().GetChildId() == id })
	return last > 0
}

// finish makes the stored output that of this run. If that is not possible, it voids all output, and
// the handler must run again.
func (t *Transcript) finish() (repair []Piece, complete bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	repair = t.settle()
	if t.lacksFile {
		return []Piece{{Repair: &aetherv1.RepairOutput{}}}, false
	}
	return repair, true
}

// settle ends the check. It returns nil if the stored output is that of this run.
func (t *Transcript) settle() []Piece {
	if !t.checking {
		return nil
	}
	skipped := t.skipped
	intact := t.isRepeated() && len(t.unreached) == 0 && (!t.moved || !t.diverged)
	for _, source := range t.unreached {
		delete(t.relayed, source.GetChildId())
	}
	t.checking, t.skipped, t.own, t.unreached = false, nil, nil, nil
	if intact {
		return nil
	}
	repair := []Piece{{Repair: &aetherv1.RepairOutput{}}}
	for _, p := range skipped {
		if p.Event != nil && isFile(p.Event) && len(p.Event.GetFiles()) == 0 {
			t.lacksFile = true
		} else {
			repair = append(repair, p)
		}
	}
	return repair
}

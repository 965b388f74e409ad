package transcript

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// mainOutput is the artifact id of a call's main output, and begins those of its named outputs.
const mainOutput = "output"

// Artifacts folds the output of a call. The zero value is empty.
type Artifacts struct {
	// List has the artifacts in the order of their first part, with adjacent text joined.
	List []*a2a.Artifact
	// Links has the files of the next events.
	Links Links

	byID    map[a2a.ArtifactID]*folded
	void    []a2a.ArtifactID // discarded by a reset; bounded by the call's events
	note    *ArtifactNote    // of the following output; nil for an agent that writes no notes
	hidden  bool             // the following output repeats a message
	discard bool             // parts are not kept
}

type folded struct {
	*a2a.Artifact
	text strings.Builder // of the last part
}

// DiscardParts stops the collection of parts, for a reader that needs only the updates.
func (a *Artifacts) DiscardParts() {
	a.discard, a.List = true, nil
	for id := range a.byID {
		a.byID[id] = &folded{}
	}
}

// Reset discards all artifacts.
func (a *Artifacts) Reset() {
	*a = Artifacts{Links: a.Links, discard: a.discard, void: slices.AppendSeq(a.void, maps.Keys(a.byID))}
}

// Withdraw returns the updates that empty the discarded artifacts which no later output has replaced.
// A2A cannot delete an artifact. The updates lack the ids of the task.
func (a *Artifacts) Withdraw() (updates []*a2a.TaskArtifactUpdateEvent) {
	slices.Sort(a.void)
	for _, id := range slices.Compact(a.void) {
		if a.byID[id] == nil {
			updates = append(updates, &a2a.TaskArtifactUpdateEvent{Artifact: &a2a.Artifact{ID: id, Parts: a2a.ContentParts{a2a.NewTextPart("")}}})
		}
	}
	a.void = nil
	return updates
}

// Note takes a note into account. It returns the update of a note that has no output, or nil.
func (a *Artifacts) Note(n *Note) *a2a.TaskArtifactUpdateEvent {
	if n.Link != nil {
		return nil
	}
	if a.note != nil && a.byID[a.note.Header.ID] == nil { // its output is withdrawn, but the next version takes its place in List
		a.Add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT})
	}
	a.note, a.hidden = n.Artifact, n.Artifact == nil
	if a.hidden || !a.note.Empty {
		return nil
	}
	return a.Add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT}) // A2A requires a part
}

// Add folds a text or data event. It returns the update, without the ids of the task, or nil.
func (a *Artifacts) Add(e *aetherv1.StoredEvent) *a2a.TaskArtifactUpdateEvent {
	if a.hidden {
		return nil
	}
	part, size := a.Links.part(e)
	if e.GetKind() == aetherv1.StoredEvent_KIND_TEXT {
		part = &a2a.Part{Content: a2a.Text(e.GetData()), MediaType: e.GetMediaType()}
	}
	header := a2a.Artifact{ID: mainOutput, Name: e.GetName()}
	if e.GetName() != "" {
		header.ID += a2a.ArtifactID("-" + e.GetName())
	}
	update, replace := &a2a.TaskArtifactUpdateEvent{Artifact: &header}, false
	if n := a.note; n != nil {
		header, replace, n.Replace = n.Header, n.Replace, false
		update.Metadata, n.Update = n.Update, nil
		part.Filename, part.MediaType, part.Metadata = n.Filename, n.MediaType, n.Metadata
		if n.LastChunk != nil {
			*n.LastChunk -= size
			update.LastChunk = *n.LastChunk <= 0
		}
	}
	f, known := a.byID[header.ID]
	update.Append = known && !replace
	if !known {
		if f = (&folded{}); a.byID == nil {
			a.byID = map[a2a.ArtifactID]*folded{}
		}
		a.byID[header.ID] = f
		if !a.discard {
			f.Artifact = &a2a.Artifact{}
			a.List = append(a.List, f.Artifact)
		}
	}
	header.Parts = nil
	if !a.discard {
		if !update.Append {
			*f.Artifact = header
			f.Metadata = nil
		}
		f.Metadata = merged(f.Metadata, header.Metadata)
		if !update.Append || a.note == nil || !a.note.Empty {
			f.add(*part)
		}
	}
	header.Parts = a2a.ContentParts{part}
	return update
}

// merged copies metadata into a map, which it makes if that is nil, and returns the map.
func merged(into, from map[string]any) map[string]any {
	if into == nil {
		return maps.Clone(from)
	}
	maps.Copy(into, from)
	return into
}

func (f *folded) add(part a2a.Part) {
	if n := len(f.Parts); n == 0 || !continues(f.Parts[n-1], &part) {
		f.Parts = append(f.Parts, &part)
		f.text.Reset()
	}
	if text, ok := part.Content.(a2a.Text); ok {
		f.text.WriteString(string(text))
		f.Parts[len(f.Parts)-1].Content = a2a.Text(f.text.String())
	}
}

// continues reports whether two parts are texts with the same attributes.
func continues(a, b *a2a.Part) bool {
	_, first := a.Content.(a2a.Text)
	_, second := b.Content.(a2a.Text)
	return first && second && sameAttributes(a, b)
}

func sameAttributes(a, b *a2a.Part) bool {
	return a.Filename == b.Filename && a.MediaType == b.MediaType && (len(a.Metadata)+len(b.Metadata) == 0 || reflect.DeepEqual(a.Metadata, b.Metadata))
}

// Missing returns the parts that must be appended to make the folded artifact equal to a whole one.
// ok is false if appending cannot do that.
func (a *Artifacts) Missing(whole *a2a.Artifact) (parts []*a2a.Part, ok bool) {
	f := a.byID[whole.ID]
	if f == nil {
		return whole.Parts, true
	}
	joined := folded{Artifact: &a2a.Artifact{}}
	for _, p := range whole.Parts {
		joined.add(*p)
	}
	if len(joined.Parts) < len(f.Parts) {
		return nil, false
	}
	for i, have := range f.Parts {
		want := joined.Parts[i]
		if sameAttributes(have, want) && sameContent(have, want) {
			continue
		}
		rest, grown := strings.CutPrefix(want.Text(), have.Text())
		if i < len(f.Parts)-1 || !continues(have, want) || !grown {
			return nil, false
		}
		want.Content = a2a.Text(rest)
		return joined.Parts[i:], true
	}
	return joined.Parts[len(f.Parts):], true
}

package file

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// Ref returns a file as clients see it through a call. taskID is empty for its uploader.
func Ref(f *store.File, taskID string) *aetherv1.FileRef {
	sum, _ := hex.DecodeString(f.SHA256) // this package has encoded it
	return &aetherv1.FileRef{Id: f.ID, TaskId: taskID, Name: f.Name, MediaType: f.MediaType, Size: uint64(f.Size), Sha256: sum}
}

// storedRef is the stored form of a reference.
type storedRef struct {
	ID        string `json:"id"`
	Name      string `json:"name,omitempty"`
	MediaType string `json:"type,omitempty"`
	Size      uint64 `json:"size"`
	SHA256    []byte `json:"sha256"`
	Content   bool   `json:"content,omitempty"`
}

// Encode returns the stored form of a list of files, which is empty for none.
func Encode(refs []*aetherv1.FileRef) string {
	if len(refs) == 0 {
		return ""
	}
	list := make([]storedRef, len(refs))
	for i, r := range refs {
		list[i] = storedRef{r.GetId(), r.GetName(), r.GetMediaType(), r.GetSize(), r.GetSha256(), r.GetContent()}
	}
	text, _ := json.Marshal(list) // strings and integers always encode
	return string(text)
}

// Decode returns the files of an [Encode]d list as clients see them through a call.
func Decode(text, taskID string) (refs []*aetherv1.FileRef) {
	if text == "" {
		return nil
	}
	var list []storedRef
	_ = json.Unmarshal([]byte(text), &list) // an unreadable list counts as empty
	for _, r := range list {
		refs = append(refs, &aetherv1.FileRef{Id: r.ID, TaskId: taskID, Name: r.Name, MediaType: r.MediaType, Size: r.Size, Sha256: r.SHA256, Content: r.Content})
	}
	return refs
}

// Fingerprint is equal for two [Encode]d lists that differ only in their ids, as after a repeated upload.
// It is empty for no files. Idempotency keys contain it, so its form must never change.
func Fingerprint(list string) string {
	var text strings.Builder
	for _, r := range Decode(list, "") {
		fmt.Fprintf(&text, "%x %q %q %t ", r.GetSha256(), r.GetName(), r.GetMediaType(), r.GetContent())
	}
	return text.String()
}

// PlaceholderType is the media type of a [Placeholder].
const PlaceholderType = "text/plain"

// Placeholder returns the text that stands for a file, for a reader that does not fetch it.
func Placeholder(r *aetherv1.FileRef) []byte {
	label := "file"
	if r.GetName() != "" {
		label = fmt.Sprintf("file %q", r.GetName())
	}
	return fmt.Appendf(nil, "[%s: %s, %d bytes]", label, cmp.Or(r.GetMediaType(), "text"), r.GetSize())
}

// Attachments returns the files of an event without the one that holds its content.
func Attachments(refs []*aetherv1.FileRef) []*aetherv1.FileRef {
	if len(refs) > 0 && refs[0].GetContent() {
		return refs[1:]
	}
	return refs
}

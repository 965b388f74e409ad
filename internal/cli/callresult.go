package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// callResult collects the valid text and data of an answer. Its data is the last JSON part, as in
// [client.Answer.JSON], or else the last other part. Files and the agent's activity are not data.
type callResult struct {
	text   strings.Builder
	data   []byte
	isJSON bool
}

func (r *callResult) add(e client.AnswerEvent) {
	if e.Kind == client.EventReset {
		*r = callResult{}
	}
	r.text.WriteString(e.Text)
	if e.Kind != client.EventData || len(e.Files) > 0 || transcript.IsActivityType(e.MediaType) || e.MediaType == transcript.NoteType {
		return
	}
	essence, _, _ := mime.ParseMediaType(e.MediaType) // a malformed type is not JSON
	isJSON := essence == "application/json" && json.Valid(e.Data)
	if isJSON || !r.isJSON {
		r.data, r.isJSON = e.Data, isJSON
	}
}

// addData adds the data, if there is any, to a JSON result.
func (r *callResult) addData(result map[string]any) {
	switch {
	case r.isJSON:
		result["data"] = json.RawMessage(r.data)
	case len(r.data) > 0:
		result["data"] = dataText(r.data)
	}
}

// printData prints the data of an answer that has no text.
func (r *callResult) printData(w io.Writer) {
	if r.text.Len() == 0 && len(r.data) > 0 {
		fmt.Fprintln(w, withoutControls(dataText(r.data)))
	}
}

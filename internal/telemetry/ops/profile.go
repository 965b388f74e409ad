package ops

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http"
	"runtime/pprof"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// maxProfileSeconds bounds a CPU profile, and so the memory it takes.
const maxProfileSeconds = 300

// cpuProfile serves a CPU profile of the next `seconds` (default 10), for `go tool pprof`. It shows
// functions and lines, never data.
//
// Unlike net/http/pprof, it sends the header as soon as sampling begins, and ends the profile when
// the client half-closes. A program can thus profile exactly one piece of work.
func cpuProfile(w http.ResponseWriter, r *http.Request) {
	seconds, err := strconv.Atoi(cmp.Or(r.URL.Query().Get("seconds"), "10"))
	if err != nil || seconds < 1 || seconds > maxProfileSeconds {
		text(w, http.StatusBadRequest, fmt.Sprintf("seconds must be a whole number from 1 to %d\n", maxProfileSeconds))
		return
	}
	var profile bytes.Buffer
	if pprof.StartCPUProfile(&profile) != nil {
		text(w, http.StatusConflict, "another CPU profile is in progress\n")
		return
	}
	duration := time.Duration(seconds) * time.Second
	control := http.NewResponseController(w)
	_ = control.SetWriteDeadline(time.Now().Add(duration + writeTimeout))
	w.Header().Set("Content-Type", "application/octet-stream")
	_ = control.Flush()
	delay.Sleep(r.Context(), duration)
	pprof.StopCPUProfile()
	_, _ = profile.WriteTo(w)
}

// heapProfile serves a heap profile, for `go tool pprof`. It does not show the memory's content.
func heapProfile(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/octet-stream")
	_ = pprof.Lookup("heap").WriteTo(w, 0)
}

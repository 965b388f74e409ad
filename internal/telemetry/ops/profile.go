package ops

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http"
	"runtime/pprof"
	"strconv"
	"time"
)

// maxProfileSeconds bounds a CPU profile, and so the memory it takes.
const maxProfileSeconds = 300

// cpuProfile answers with where the CPU time of the next `seconds` (default 10)
// goes, for `go tool pprof`. It names functions and lines, never data.
//
// Unlike net/http/pprof it sends the header as soon as sampling has begun, and
// a client that closes its sending half gets the profile at once: so a program
// can have that of exactly one piece of work.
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
	select {
	case <-time.After(duration):
	case <-r.Context().Done():
	}
	pprof.StopCPUProfile()
	_, _ = profile.WriteTo(w)
}

// heapProfile answers with who has allocated memory and who holds it, for
// `go tool pprof`. It tells nothing of what is in that memory.
func heapProfile(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/octet-stream")
	_ = pprof.Lookup("heap").WriteTo(w, 0)
}

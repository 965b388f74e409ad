//go:build ignore

// test/tools/jitter/jitter.sh adds this file to Go's runtime, and calls Jitter at each lock, channel
// operation and network wait.

package runtime

import "unsafe"

const (
	// A call site's nth hit in a second is delayed with the odds rate/(jitterOdds+jitterSlope*n),
	// so a rare site is delayed about as often as a hot one. Later hits are not delayed.
	jitterOdds, jitterSlope, jitterHits = 40, 8, 100
	// A delay is jitterShortest nanoseconds, doubled up to jitterDoublings times: 50 µs to 102 ms.
	jitterShortest, jitterDoublings = 50_000, 11
	// jitterFrames is the number of stack frames that identify a call site.
	jitterFrames = 4
)

// jitterSites counts hits by the hash of their site. A lost update does no harm.
var jitterSites [1 << 16]struct{ second, hits uint32 }

// jitterRate returns the digit in the variable JITTER; default 2.
func jitterRate() uint32 {
	if text := gogetenv("JITTER"); len(text) == 1 && '0' <= text[0] && text[0] <= '9' {
		return uint32(text[0] - '0')
	}
	return 2
}

// Jitter delays the calling goroutine at random.
//
//go:noinline
func Jitter() {
	gp := getg()
	if !mainStarted || gp != gp.m.curg || gp.m.locks > 0 || gp.m.mallocing != 0 || gp.m.preemptoff != "" || gp.lockedm != 0 {
		return
	}
	var site uintptr
	for fp, depth := getfp(), 0; depth < jitterFrames && fp > gp.stack.lo && fp < gp.stack.hi; depth++ {
		frame := (*[2]uintptr)(unsafe.Pointer(fp)) // the caller's frame pointer, and the return address
		fp, site = frame[0], 31*site+frame[1]
	}
	s := &jitterSites[uint16(site^site>>16)]
	if second := uint32(nanotime() >> 30); s.second != second {
		s.second, s.hits = second, 0
	}
	s.hits++
	if s.hits > jitterHits {
		return
	}
	if draw := cheaprandn(jitterOdds + jitterSlope*s.hits); draw > 9 || draw >= jitterRate() || isSystemGoroutine(gp, false) {
		return
	}
	if gp.bubble != nil { // a sleep would advance the clock of testing/synctest
		usleep(200)
		Gosched()
		return
	}
	if gp.timer == nil {
		// The caller may be starting a garbage collection, so this allocation must not start one.
		mp := acquirem()
		gp.timer = new(timer)
		releasem(mp)
		gp.timer.init(goroutineReady, gp)
	}
	timeSleep(jitterShortest << cheaprandn(jitterDoublings+1))
}

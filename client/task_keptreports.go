package client

import (
	"maps"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxKeptReports bounds the tasks with a kept report. Beyond it, an arbitrary report is dropped.
	maxKeptReports = 4096
	// reportStoredAfter exceeds the time for which a gateway buffers a report.
	reportStoredAfter = 2 * time.Second
)

// keptReports holds the newest report of each task, which the next session repeats if it may have been lost. It is
// safe for concurrent use, and its lock is a leaf.
//
// To repeat a stored report would make a worker that hangs look alive, but a report has no receipt. So the client sends a
// heartbeat once the gateway has had the time to store the report, and takes the response as the receipt.
type keptReports struct {
	c  *Client
	mu sync.Mutex
	by map[string]*keptReport
}

type keptReport struct {
	report *aetherv1.ProgressReport
	timer  *time.Timer // calls askForReceipt
	asked  bool        // the heartbeat was sent in this session
}

func newKeptReports(c *Client) *keptReports {
	return &keptReports{c: c, by: map[string]*keptReport{}}
}

// keep stores a copy of a report for an attempt, which is 0 if it is unknown.
func (k *keptReports) keep(report *aetherv1.ProgressReport, attempt int32) {
	report = proto.CloneOf(report)
	report.Broadcast = report.GetAttempt() == 0 // the added attempt must not make the report private
	report.Attempt = attempt
	k.mu.Lock()
	defer k.mu.Unlock()
	k.drop(report.GetTaskId())
	for other := range k.by {
		if len(k.by) < maxKeptReports {
			break
		}
		k.drop(other)
	}
	kept := &keptReport{report: report}
	kept.timer = time.AfterFunc(reportStoredAfter, func() { k.askForReceipt(kept) })
	k.by[report.GetTaskId()] = kept
}

// drop removes a task's report, if it has one. The caller holds the lock.
func (k *keptReports) drop(id string) {
	if kept := k.by[id]; kept != nil {
		kept.timer.Stop()
		delete(k.by, id)
	}
}

// forget drops a task's report, unless it is for a later attempt than the one that has ended.
func (k *keptReports) forget(id string, ended int32) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if kept := k.by[id]; kept != nil && ended > 0 && kept.report.GetAttempt() <= ended {
		k.drop(id)
	}
}

func (k *keptReports) askForReceipt(kept *keptReport) {
	l, err := k.c.connected()
	if err != nil {
		return
	}
	k.mu.Lock()
	kept.asked = true
	k.mu.Unlock()
	heartbeat := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}
	_ = l.sendFrame(l.ctx, heartbeat) // after a failure, the next session repeats the report
}

// confirm follows a heartbeat of the gateway, and drops the reports whose receipt it is.
func (k *keptReports) confirm() {
	k.mu.Lock()
	defer k.mu.Unlock()
	maps.DeleteFunc(k.by, func(_ string, kept *keptReport) bool { return kept.asked })
}

// repeat returns the frames with which a new session begins, so that they precede newer reports and the tasks' results.
func (k *keptReports) repeat() (frames []*aetherv1.UpstreamMessage) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, kept := range k.by {
		kept.asked = false
		kept.timer.Reset(reportStoredAfter)
		frames = append(frames, reportFrame(kept.report))
	}
	return frames
}

func reportFrame(r *aetherv1.ProgressReport) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Progress{Progress: r}}
}

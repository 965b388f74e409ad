package mcpjoin

import (
	"context"
	"strconv"
	"sync"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// maxProgress bounds the reports that wait for one caller. Further ones are dropped.
const maxProgress = 64

// progressRoutes gives each request a progress token of its own, because the tokens of different
// callers collide in the one session. The zero value is ready to use.
type progressRoutes struct {
	mu     sync.Mutex
	last   uint64
	queues map[string]chan *sdk.ProgressNotificationParams
}

// open returns a new token, whose reports go to report until stop is called. stop waits for report.
func (p *progressRoutes) open(report func(*sdk.ProgressNotificationParams)) (token string, stop func()) {
	queue := make(chan *sdk.ProgressNotificationParams, maxProgress)
	var reporter sync.WaitGroup
	reporter.Go(func() {
		for params := range queue {
			report(params)
		}
	})
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.queues == nil {
		p.queues = map[string]chan *sdk.ProgressNotificationParams{}
	}
	p.last++
	token = strconv.FormatUint(p.last, 10)
	p.queues[token] = queue
	return token, func() {
		p.mu.Lock()
		delete(p.queues, token)
		p.mu.Unlock()
		close(queue)
		reporter.Wait()
	}
}

// deliver takes a report from the server. It does not block.
func (p *progressRoutes) deliver(_ context.Context, r *sdk.ProgressNotificationClientRequest) {
	token, _ := r.Params.ProgressToken.(string)
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case p.queues[token] <- r.Params:
	default:
	}
}

package client

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxConfigBytes bounds the keys and values of a [Config], as the gateway does for a snapshot.
const maxConfigBytes = 512 << 10

// Config is the configuration that an agent or a task receives when it connects.
type Config struct {
	Workspace map[string][]byte // keys of its implementation in its workspace
	Global    map[string][]byte // keys of its implementation
	Task      map[string]string // the task that it was launched for
	Truncated bool              // some keys are missing: read them with [Client.Keys]
}

// Config waits for the configuration that the gateway sends to agents and tasks right
// after they connect. For an agent in a host, the first call in each session reads the keys.
// Other principals get an error at once. Its maps are shared and read-only.
func (c *Client) Config(ctx context.Context) (Config, error) {
	if !c.opts.Identity.snapshot() {
		return Config{}, &Error{Code: CodeInvalidPrincipal, Message: c.opts.Identity.String() + " gets no configuration"}
	}
	select {
	case <-c.configured:
	case <-c.done:
		return Config{}, c.endError()
	case <-ctx.Done():
		return Config{}, gaveUp("no configuration yet", ctx.Err())
	}
	c.mu.Lock()
	config, unlisted := c.config, c.unlisted
	c.mu.Unlock()
	if unlisted == nil {
		return config, nil
	}
	listed, err := c.listConfig(ctx, config.Task)
	if err != nil {
		return Config{}, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unlisted == unlisted { // otherwise a concurrent call was faster, or a new session has begun
		c.config, c.unlisted = listed, nil
	}
	if c.unlisted != nil {
		return listed, nil
	}
	return c.config, nil
}

func (c *Client) setConfig(f *aetherv1.ConfigSnapshot) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.config = Config{Workspace: f.GetWorkspaceExclusiveKv(), Global: f.GetGlobalExclusiveKv(), Task: f.GetTaskContext(), Truncated: f.GetTruncated()}
	c.unlisted = nil
	if c.opts.TaskToken != "" && c.config.Truncated && len(c.config.Workspace)+len(c.config.Global) == 0 {
		c.unlisted = f
	}
	select {
	case <-c.configured:
	default:
		close(c.configured)
	}
}

// listConfig reads the keys that a snapshot would have. Like that, it omits sets, and a scope that a rule denies.
func (c *Client) listConfig(ctx context.Context, task map[string]string) (Config, error) {
	config := Config{Workspace: map[string][]byte{}, Global: map[string][]byte{}, Task: task}
	room := maxConfigBytes
	for _, scope := range []Scope{ScopeWorkspace, ScopeGlobal} {
		values := config.Workspace
		if scope == ScopeGlobal {
			values = config.Global
		}
		for page, err := range c.Keys(KeySpace{Scope: scope}).pages(ctx, "") {
			if CodeOf(err) == CodePermissionDenied {
				break
			}
			if err != nil {
				return Config{}, err
			}
			for _, key := range page.GetKeys() {
				value, isValue := page.GetKvMap()[key]
				if !isValue {
					continue
				}
				room -= len(key) + len(value)
				if room < 0 {
					config.Truncated = true
					return config, nil
				}
				values[key] = value
			}
		}
	}
	return config, nil
}

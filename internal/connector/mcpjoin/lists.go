package mcpjoin

import (
	"context"
	"crypto/sha256"
	"time"
)

// compareEvery is the least time between two comparisons of a server's lists.
const compareEvery = time.Second

// withListChanges returns a handshake in which each list can change. A modern host subscribes only to
// declared changes, and stock servers send them without declaring them.
func withListChanges(about object) object {
	capabilities := about.child("capabilities").without()
	for _, list := range listChanges {
		if capabilities[list] != nil {
			capabilities[list] = encode(capabilities.child(list).with("listChanged", true))
		}
	}
	return about.with("capabilities", capabilities)
}

// eachItem reads all pages of one of the server's lists.
func (l *link) eachItem(ctx context.Context, list string, visit func(object)) error {
	params := ownParams(l.modern)
	for range maxPages {
		page, err := l.ask(ctx, list+"/list", params)
		if err != nil {
			return err
		}
		for _, item := range member[[]object](page, list) {
			visit(item)
		}
		if page.text("nextCursor") == "" {
			break
		}
		params["cursor"] = page["nextCursor"]
	}
	return nil
}

// schemaOf returns a tool's input schema, or nil if the server does not list it.
func (l *link) schemaOf(ctx context.Context, tool string) object {
	l.mu.Lock()
	schemas := l.schemas
	l.mu.Unlock()
	if schemas != nil {
		return schemas[tool]
	}
	schemas = map[string]object{}
	if l.eachItem(ctx, "tools", func(t object) { schemas[t.text("name")] = t.child("inputSchema") }) != nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.schemas = schemas
	return schemas[tool]
}

// watchLists reads the lists for [link.recheckLists], before a tool runs. A server of both revisions
// may report a change only to subscriptions, which a legacy link cannot have. The link therefore
// compares the lists.
func (l *link) watchLists() {
	l.comparing.Do(func() {
		known := map[string]string{}
		l.compareLists(known)
		go func() {
			for {
				select {
				case <-l.toolEnded:
					l.compareLists(known)
				case <-l.done:
					return
				}
				select {
				case <-time.After(compareEvery):
				case <-l.done:
				}
			}
		}()
	})
}

// recheckLists requests a comparison, if the link watches the lists. It does not block.
func (l *link) recheckLists() {
	select {
	case l.toolEnded <- struct{}{}:
	default:
	}
}

// compareLists reports each list whose hash differs from the known one, and updates that.
func (l *link) compareLists(known map[string]string) {
	ctx, cancel := context.WithTimeout(context.Background(), handshakePatience)
	defer cancel()
	for method, list := range listChanges {
		hash := sha256.New()
		if l.about.child("capabilities")[list] == nil || l.eachItem(ctx, list, func(item object) { hash.Write(encode(item)) }) != nil {
			continue
		}
		before := known[list]
		if known[list] = string(hash.Sum(nil)); before != "" && before != known[list] {
			l.mu.Lock()
			l.listChanged(message{Method: method}, 0)
			l.mu.Unlock()
		}
	}
}

// listChanged passes a change to the link's hosts. The lock is held.
func (l *link) listChanged(m message, size int) {
	l.changed[m.Method], l.schemas = true, nil
	l.hub.broadcast(l, l.owner, m, size)
}

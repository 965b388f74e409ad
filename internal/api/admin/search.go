package admin

import (
	"context"
	"regexp"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/query"
)

var callID = regexp.MustCompile(`(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// addSearch limits a filter to the call whose id is in the request's query, or else to the calls with its words.
func (s *Service) addSearch(ctx context.Context, f *store.TaskFilter, r *adminv1.ListCallsRequest) error {
	if id := strings.ToLower(callID.FindString(r.GetSearch())); id != "" && len(f.IDs) == 0 {
		call, err := s.visible(ctx, id)
		if err != nil && status.Code(err) != codes.NotFound {
			return err
		}
		if err == nil && call.IsCall() {
			if above := call.Spec.Ancestors; r.GetChats() && len(above) > 0 {
				if _, err := s.visible(ctx, above[0]); err == nil {
					id = above[0]
				}
			}
			f.IDs, f.Roots = []string{id}, false
			return nil
		}
	}
	terms, rejected := s.o.Tasks.Search().Query(r.GetSearch())
	f.Terms = terms
	return taskStatus(rejected)
}

// newestOfEachChat omits the calls whose conversation has a newer match, on this page or on an earlier one.
// It keeps each replaced call, whose work the newer ones do not show.
func (s *Service) newestOfEachChat(ctx context.Context, f store.TaskFilter, page *query.Page, isFirst bool) (*query.Page, error) {
	kept, seen := &query.Page{Next: page.Next}, map[store.ConversationKey]bool{}
	f.NotReplaced = true
	for i, call := range page.Rows {
		key := call.Thread().ConversationKey
		inChat := call.InConversation() && !machine.Replaced(&call)
		if inChat && seen[key] || machine.ReaderOf(&call) != "" { // the reader has that call's event
			continue
		}
		seen[key] = seen[key] || inChat
		if inChat && !isFirst {
			f.Workspaces, f.ConversationOwner, f.ContextID, f.ByID = []string{key.Workspace}, key.Owner, key.ContextID, false
			newest, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
			if err != nil {
				return nil, s.storeError("read the calls", err)
			}
			if len(newest) > 0 && newest[0].ID != call.ID {
				continue
			}
		}
		kept.Rows, kept.Tasks = append(kept.Rows, call), append(kept.Tasks, page.Tasks[i])
	}
	return kept, nil
}

// addExcerpts gives the results of a search the titles of their conversations, and the text around their matches.
func (s *Service) addExcerpts(ctx context.Context, calls []*adminv1.Call, rows []store.Task, query string) error {
	titles, err := s.o.Store.ChatTitles(ctx, rows)
	if err != nil {
		return s.storeError("read the titles", err)
	}
	excerpts, err := s.o.Tasks.Search().Excerpts(ctx, rows, titles, query)
	if err != nil {
		return s.storeError("read the calls", err)
	}
	for _, c := range calls {
		c.ChatTitle, c.Excerpt = strings.ToValidUTF8(titles[c.GetCallId()].Shown, ""), excerpts[c.GetCallId()]
	}
	return nil
}

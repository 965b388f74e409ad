// Command reviewer is a coordinator that fans out and joins. Each push to a GitHub repository starts a task for each
// changed file, and one handler gets all their results. One service, lint.py, runs the tasks of all workspaces.
//
// Start a gateway with the hook:
//
//	cd examples/reviewer && export PATH=$PWD/../../bin:$PATH
//	(umask 077; openssl rand -hex 32 > github.secret)
//	gateway dev --config gateway.yaml &
//
// When it is ready, create the workspace of GitHub's installation 1, and start the coordinators' host and the service:
//
//	gateway workspace create gh-1
//	gateway impl register --impl repo --hosted
//	AETHER_TOKEN=$(gateway token create --kind orchestrator --workspace '*' --impl repo --spec '*') go run . &
//	AETHER_TOKEN=$(gateway token create --kind service --workspace '*' --impl lint --spec '*') python lint.py &
//
// Send a push as GitHub would, and read its review a moment later:
//
//	body='{"installation": {"id": 1}, "repository": {"id": 7}, "after": "c0ffee", "commits": [{"added": ["a.go", "b.go"]}]}'
//	signature=$(printf %s "$body" | openssl dgst -sha256 -hmac "$(cat github.secret)" -r | cut -d' ' -f1)
//	curl http://127.0.0.1:8080/v1/hooks/github -d "$body" -H "X-Hub-Signature-256: sha256=$signature" -H 'X-GitHub-Event: push' -H 'X-GitHub-Delivery: 1'
//	gateway agents state ag::gh-1::repo::7
package main

import (
	"context"
	"errors"
	"log"
	"slices"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Repository is the stored state of one coordinator, ag::gh-INSTALLATION::repo::REPOSITORY.
type Repository struct {
	Head    string   `json:"head"`
	Reviews []Review `json:"reviews"` // the newest is last
}

// Review has a verdict for each changed file of a push, in the order of their paths.
type Review struct {
	Commit   string   `json:"commit"`
	Verdicts []string `json:"verdicts"`
}

// maxReviews bounds the state, because each change stores all of it.
const maxReviews = 5

// Push has the fields of GitHub's event that the coordinator reads.
type Push struct {
	After   string `json:"after"`
	Commits []struct {
		Added    []string `json:"added"`
		Modified []string `json:"modified"`
	} `json:"commits"`
}

// File is the payload of a task.
type File struct {
	Commit string `json:"commit"`
	Path   string `json:"path"`
}

func main() {
	if err := agent.Host(context.Background(), "repo", agent.HostOptions{}, newCoordinator); err != nil {
		log.Fatal(err)
	}
}

func newCoordinator(agent.Address) *agent.Agent {
	a := agent.New()
	a.Accept = func(m *client.Message) error {
		if m.Source != "br::hook::github" {
			return client.Drop(errors.New("this agent accepts only GitHub's hook"))
		}
		return nil
	}
	repository := agent.NewState[Repository](a)
	agent.OnTx(repository, "github.push", startReview)
	agent.OnTasksEnded(repository, "review", finishReview)
	return a
}

func startReview(_ context.Context, tx *agent.Tx[Repository], push Push) (struct{}, error) {
	tx.State.Head = push.After
	tx.CancelTasks("review") // that of an earlier push
	agent.StartTasks(tx, "review", client.TaskSpec{Pool: "lint", Attempts: 10}, push.files())
	return struct{}{}, nil
}

func finishReview(_ context.Context, tx *agent.Tx[Repository], ends []agent.TaskEnd[string]) error {
	review := Review{Commit: tx.State.Head}
	for _, end := range ends {
		verdict := end.Result
		if end.Err != nil {
			verdict = "not checked: " + end.Err.Error()
		}
		review.Verdicts = append(review.Verdicts, verdict)
	}
	reviews := append(tx.State.Reviews, review)
	tx.State.Reviews = reviews[max(len(reviews)-maxReviews, 0):]
	return nil
}

// files returns each changed file once.
func (p Push) files() (files []File) {
	var paths []string
	for _, commit := range p.Commits {
		paths = slices.Concat(paths, commit.Added, commit.Modified)
	}
	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		files = append(files, File{Commit: p.After, Path: path})
	}
	return files
}

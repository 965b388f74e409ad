package main

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

const tasksPrefix = "tasks:"

// createTasks creates the tasks of a text for the work with a key, and waits for "finish".
func (p *peer) createTasks(ctx context.Context, text, work string) error {
	var requests []frame
	list := strings.NewReplacer("{work}", work, "{clock}", uuid.NewString()).Replace(strings.TrimPrefix(text, tasksPrefix))
	if err := json.Unmarshal([]byte(list), &requests); err != nil {
		return err
	}
	var results []string
	for _, request := range requests {
		request.Op = "createTask"
		result, err := p.executeTask(ctx, request)
		if err != nil {
			result.Task = string(client.CodeOf(err))
		}
		results = append(results, result.Task)
	}
	return failure(p.await(ctx, &handlerRun{}, frame{Event: "created", Texts: results}))
}

// createTasksOfCall creates them in the handler, and then in a step with two tries.
func (p *peer) createTasksOfCall(ctx context.Context, call *client.Call) error {
	if err := p.createTasks(ctx, call.Text, call.ID); err != nil {
		return err
	}
	options := client.StepOptions{Name: "create", Attempts: 2, Backoff: time.Millisecond}
	_, err := client.RunStepWith(ctx, call, options, func(ctx context.Context, step *client.Call) (bool, error) {
		return true, p.createTasks(ctx, call.Text, step.StepKey)
	})
	return err
}

package main

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func (p *peer) executeTask(ctx context.Context, f frame) (frame, error) {
	switch f.Op {
	case "createTask":
		var startAt time.Time
		if f.StartAtMs != 0 {
			startAt = time.UnixMilli(f.StartAtMs)
		}
		id, err := p.CreateTask(ctx, client.TaskSpec{
			For: f.To, Pool: f.Pool, Type: f.Kind, Payload: []byte(f.Text), Metadata: f.Metadata, Key: f.Key, Attempts: f.Attempt,
			ReportTimeout: time.Duration(f.ReportTimeoutMs) * time.Millisecond, Viewer: f.Viewer, Notify: f.Notify, StartAt: startAt,
			Watchers: f.Watchers,
		})
		return frame{Task: id}, err
	case "getTask":
		return taskResult(p.Task(ctx, f.Task))
	case "lastReport":
		info, err := p.Task(ctx, f.Task)
		if err != nil {
			return frame{}, err
		}
		return frame{LastReport: summaryOf(info.LastReport)}, nil
	case "listTasks":
		tasks, _, err := p.Tasks(ctx, client.TaskFilter{IncludeViewed: f.IncludeViewed})
		var ids []string
		for _, task := range tasks {
			ids = append(ids, task.ID)
		}
		return frame{Texts: ids}, err
	case "waitTask":
		return endsOf(p.WaitTasks(ctx, f.Task))
	case "waitTasks":
		return endsOf(p.WaitTasks(ctx, f.Texts...))
	case "listResults":
		tasks, _, err := p.Tasks(ctx, client.TaskFilter{})
		return endsOf(tasks, err)
	case "followTask":
		_, err := p.FollowTask(ctx, f.Task, false)
		return frame{}, err
	case "claimTask":
		return taskResult(p.ClaimTask(ctx, f.Task))
	case "completeTask":
		if f.Text != "" && f.Attempt != 0 {
			return taskResult(p.CompleteAttemptWithResult(ctx, f.Task, f.Attempt, json.RawMessage(f.Text)))
		}
		if f.Text != "" {
			return taskResult(p.CompleteTaskWithResult(ctx, f.Task, json.RawMessage(f.Text)))
		}
		if f.Attempt != 0 {
			return taskResult(p.CompleteAttempt(ctx, f.Task, f.Attempt))
		}
		return taskResult(p.CompleteTask(ctx, f.Task))
	case "failTask":
		if f.Attempt != 0 {
			return taskResult(p.FailAttempt(ctx, f.Task, f.Attempt, f.Reason))
		}
		return taskResult(p.FailTask(ctx, f.Task, f.Reason))
	case "cancelTask":
		return taskResult(p.CancelTask(ctx, f.Task, f.Reason))
	case "pauseTask":
		return taskResult(p.PauseTask(ctx, f.Task, f.Reason))
	case "resumeTask":
		return taskResult(p.ResumeTask(ctx, f.Task))
	case "report":
		if f.Attempt != 0 {
			return frame{}, p.ReportAttempt(ctx, f.Attempt, progressOf(f))
		}
		return frame{}, p.Report(ctx, progressOf(f))
	}
	return p.executeState(ctx, f)
}

func (p *peer) onTask(ctx context.Context, task *client.TaskRun) error {
	if setResult(task) {
		return nil
	}
	if strings.HasPrefix(string(task.Payload), tasksPrefix) {
		return p.createTasks(ctx, string(task.Payload), task.ID)
	}
	relayed, err := p.relay(ctx, string(task.Payload))
	if relayed {
		return err
	}
	return failure(p.await(ctx, &handlerRun{task: task}, frame{
		Event: "task", Task: task.ID, Kind: task.Type, Workspace: task.Workspace, Text: string(task.Payload), Metadata: task.Metadata,
		Source: task.Creator, Roles: task.Roles, Attempt: task.Attempt, LastReport: summaryOf(task.LastReport),
	}))
}

func taskResult(info *client.TaskInfo, err error) (frame, error) {
	if err != nil {
		return frame{}, err
	}
	return frame{
		Status: string(info.Status), Attempt: info.Attempt, Reason: info.Reason, QueueReason: info.QueueReason, Held: info.Held,
		Viewer: info.Viewer, Watchers: info.Watchers, Notify: info.Notify, StartAtMs: max(info.StartAt.UnixMilli(), 0),
	}, nil
}

func progressOf(f frame) client.Progress {
	return client.Progress{TaskID: f.Task, State: f.Status, Summary: f.Text, Completion: f.Completion}
}

func summaryOf(report *client.Progress) string {
	if report == nil {
		return ""
	}
	return report.Summary
}

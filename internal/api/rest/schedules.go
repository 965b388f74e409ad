package rest

import (
	"net/http"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// shownTimes is how many of its next times a schedule shows.
const shownTimes = 3

// ScheduleDefinition is what a caller says about a schedule.
type ScheduleDefinition struct {
	Cron     string      `json:"cron,omitempty" maxLength:"256" doc:"Minute, hour, day, month and weekday, or a name such as @daily. L is the last day of the month, and FRI#3 the third Friday. 0 8 1 * MON fires on the 1st, and also on every Monday. Set one of cron, every and at."`
	Timezone string      `json:"timezone,omitempty" maxLength:"64" doc:"The zone that cron needs, or that of an at without an offset, such as Europe/Berlin."`
	Every    float64     `json:"every,omitempty" multipleOf:"1" minimum:"60" maximum:"31536000" doc:"An interval in seconds. The first call follows one interval after the PUT."`
	At       string      `json:"at,omitempty" doc:"The future time of a single call, in ISO 8601, such as 2030-01-31T09:00:00+0100."`
	Call     callRequest `json:"call" doc:"It cannot have replaces. Its limit is 16 KiB, not counting files."`
	Paused   *bool       `json:"paused,omitempty" doc:"If it is absent, a schedule that its owner has paused stays paused."`
}

type scheduleInfo struct {
	Name string `json:"name"`
	ScheduleDefinition
	PausedReason string         `json:"paused_reason,omitempty"`
	Next         []time.Time    `json:"next" doc:"Up to three of its next times."`
	LastCallID   string         `json:"last_call_id,omitempty"`
	Skipped      *schedule.Skip `json:"skipped,omitempty" doc:"The newest time without a call, unless a call has followed. A recurring schedule skips a time if its previous call is open, its owner's daily budget is used up, or its conversation is busy."`
	ExpiresAt    time.Time      `json:"expires_at,omitzero" required:"false" doc:"When the gateway deletes the schedule. It keeps that of a person for a next time up to a year after her last call or PUT."`
}

type scheduleList struct {
	Schedules []scheduleInfo `json:"schedules"`
	Paged
}

func (r *request) putSchedule() error {
	body, err := decode[ScheduleDefinition](r, "name", "paused_reason", "next", "last_call_id", "skipped", "expires_at")
	if err != nil {
		return err
	}
	timing, err := schedule.ParseTiming(body.Cron, body.At, body.Timezone, int64(body.Every))
	if err != nil {
		return err
	}
	if body.Call.Replaces != "" {
		return wireerr.InvalidField("call.replaces", "a schedule cannot replace a call")
	}
	each, err := r.requestOf(&body.Call)
	if invalid := wireerr.From(err); invalid != nil {
		if invalid.Field() != "" {
			return invalid.WithField("call." + invalid.Field())
		}
		return err
	}
	stored, err := r.caller.PutSchedule(r.Context(), schedule.Definition{Name: r.text(scheduleParam), Timing: timing, Paused: body.Paused}, each)
	return r.respondWithSchedule(stored, httpapi.InField(err, "call", wireerr.InvalidArgument, wireerr.NotImplemented))
}

func (r *request) getSchedule() error {
	found, err := r.caller.Schedules(r.Context(), r.text(scheduleParam), httpapi.Page{Limit: 1})
	if err != nil {
		return err
	}
	if len(found) == 0 {
		return wireerr.New(wireerr.NotFound, "there is no such schedule")
	}
	return r.respondWithSchedule(found[0], nil)
}

func (r *request) runSchedule() error {
	return r.respondWithSchedule(r.caller.RunSchedule(r.Context(), r.text(scheduleParam), r.text(keyParam)))
}

func (r *request) respondWithSchedule(x *schedule.Schedule, err error) error {
	if err != nil {
		return err
	}
	info, err := scheduleInfoOf(x)
	if err == nil {
		httpapi.WriteJSON(r.w, http.StatusOK, info)
	}
	return err
}

func (r *request) listSchedules() error {
	page := r.page()
	if err := httpapi.CheckName(tokenParam.name, page.Token); err != nil {
		return err
	}
	const anyName = ""
	found, err := r.caller.Schedules(r.Context(), anyName, httpapi.Page{Limit: page.Limit + 1, Token: page.Token})
	if err != nil {
		return err
	}
	list := scheduleList{Schedules: []scheduleInfo{}}
	if len(found) > int(page.Limit) {
		found, list.NextPageToken = found[:page.Limit], found[page.Limit-1].ID
	}
	for _, x := range found {
		info, err := scheduleInfoOf(x)
		if err != nil {
			return err
		}
		list.Schedules = append(list.Schedules, info)
	}
	httpapi.WriteJSON(r.w, http.StatusOK, list)
	return nil
}

func (r *request) deleteSchedule() error {
	err := r.caller.DeleteSchedule(r.Context(), r.text(scheduleParam))
	if err == nil {
		r.w.WriteHeader(http.StatusNoContent)
	}
	return err
}

func scheduleInfoOf(x *schedule.Schedule) (scheduleInfo, error) {
	stored, err := x.Call()
	defined := ScheduleDefinition{Cron: x.Timing.Cron, Timezone: x.Timing.Timezone, Every: float64(x.Timing.Every), Call: callRequestOf(x.To, stored), Paused: new(x.Paused != "")}
	if x.Timing.AtMS != 0 {
		defined.At = time.UnixMilli(x.Timing.AtMS).UTC().Format(time.RFC3339Nano)
	}
	return scheduleInfo{
		Name: x.Name, ScheduleDefinition: defined, PausedReason: x.Paused, Next: x.Upcoming(shownTimes), LastCallID: x.LastCall, Skipped: x.Skipped, ExpiresAt: x.Expires,
	}, err
}

// callRequestOf returns a body that gives the same call again.
func callRequestOf(to string, stored *aetherv1.CreateTaskRequest) callRequest {
	options := stored.GetCall()
	body := callRequest{
		To: to, ContextID: stored.GetContextId(), Metadata: stored.GetMetadata(),
		Attempts: stored.GetRetryPolicy().GetMaxAttempts(), Deadline: float64(options.GetDeadlineMs()) / 1000,
	}
	delete(body.Metadata, schedule.NameKey)
	if options.GetMediaType() == jsonType {
		body.Data = stored.GetPayload()
	} else {
		body.MediaType, body.Text = options.GetMediaType(), new(string(stored.GetPayload()))
	}
	if options.GetWhenBusy() != aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED {
		body.WhenBusy = strings.ToLower(strings.TrimPrefix(options.GetWhenBusy().String(), "WHEN_BUSY_"))
	}
	if stored.GetPriority() != aetherv1.TaskPriority_TASK_PRIORITY_UNSPECIFIED {
		body.Priority = strings.ToLower(strings.TrimPrefix(stored.GetPriority().String(), "TASK_PRIORITY_"))
	}
	for _, ref := range options.GetFiles() {
		body.Files = append(body.Files, attachment{URI: httpapi.FileURI + ref.GetId()})
	}
	return body
}

package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

var teller = client.Agent(workspace, "go", "1")

func record(request, effect string) {
	file := must(os.OpenFile(os.Getenv("EFFECTS"), os.O_APPEND|os.O_WRONLY, 0))
	must(fmt.Fprintf(file, "go: %s: %s\n", request, effect))
	check(file.Close())
}

func step(ctx context.Context, call *client.Call, name string) (string, error) {
	return client.RunStep(ctx, call, name, func(ctx context.Context, call *client.Call) (string, error) {
		if name == "verify" && !upgraded {
			record(call.Text, "stall")
			<-ctx.Done()
			return "", ctx.Err()
		}
		record(call.Text, name)
		return name, nil
	})
}

func handle(ctx context.Context, call *client.Call) error {
	if call.ContextID == "reminders" {
		return remind(ctx, call)
	}
	first := "quote"
	if call.Text == "renamed" && upgraded {
		first = "estimate"
	}
	if _, err := step(ctx, call, first); err != nil {
		return err
	}
	receipt, err := step(ctx, call, "pay")
	if err != nil {
		return err
	}
	outcome, err := wait(ctx, call)
	if err != nil {
		return err
	}
	if _, err := step(ctx, call, "book"); err != nil {
		return err
	}
	_, err = fmt.Fprintf(call, "%s;%s", receipt, outcome)
	return err
}

func wait(ctx context.Context, call *client.Call) (string, error) {
	switch call.Text {
	case "sleep":
		return "slept", call.Sleep(ctx, time.Hour)
	case "crash":
		return step(ctx, call, "verify")
	case "parent":
		child, err := call.Call(ctx, teller.Address(), "child")
		if err != nil {
			return "", err
		}
		text, err := child.Text(ctx)
		return "(" + text + ")", err
	}
	reply, err := call.Ask(ctx, "Book it?")
	return reply.Text, err
}

// remind sets or lists the caller's reminders. It answers a reminder with its note and the caller's roles.
func remind(ctx context.Context, call *client.Call) error {
	switch call.Text {
	case "set":
		return setReminders(ctx, call)
	case "list":
		pending, err := call.Schedules(ctx)
		for _, schedule := range pending {
			fmt.Fprintf(call, "%s in %.0f hours;", schedule.Name, time.Until(schedule.Next).Hours())
		}
		return err
	}
	record("reminder", call.Metadata["aether.schedule.name"])
	_, note, _ := strings.Cut(call.Text, "\n")
	_, err := fmt.Fprint(call, strings.TrimSpace(note), " ", call.Roles)
	return err
}

func setReminders(ctx context.Context, call *client.Call) error {
	now := time.Now()
	daily := func(at time.Time) string { return fmt.Sprintf("%d %d * * *", at.Minute(), at.Hour()) }
	tokyo := time.FixedZone("Asia/Tokyo", 9*60*60)
	for _, options := range []client.ScheduleOptions{
		{Name: "rent", At: now.Add(time.Hour)},
		{Name: "rates", Cron: daily(now.Add(8 * time.Hour).In(tokyo)), Timezone: tokyo.String()},
		{Name: "balance", Cron: daily(now.Add(12 * time.Hour).UTC())}, // It has no zone, which means UTC.
		{Name: "taxes", At: now.Add(48 * time.Hour)},
	} {
		if _, err := call.Schedule(ctx, "Mention the "+options.Name+".", options); err != nil {
			return err
		}
	}
	return nil
}

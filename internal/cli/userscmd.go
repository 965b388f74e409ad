package cli

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/base/input"
)

type usersCmd struct {
	Export usersExportCmd `cmd:"" help:"Write a user's conversations, files, keys and memberships to a ZIP archive."`
	Erase  usersEraseCmd  `cmd:"" help:"Revoke a user's credentials, cancel their calls and delete their data. Repeat it after a failure."`
}

type userArgument struct {
	User string `arg:"" help:"A user id, or a service's end user such as sv::web#ann."`
}

type usersExportCmd struct {
	userArgument
	File     string `arg:"" optional:"" help:"The new archive, or - for standard output (default: USER.zip)."`
	Internal bool   `help:"Add the data that only agents may read: the calls that they made for the user, steps and state."`
	adminFlags
}

func (*usersExportCmd) Help() string {
	return "The archive has conversations.jsonl, calls/ID.jsonl for each call or task, reports.jsonl, files.jsonl, files/ID, " +
		"keys.jsonl, schedules.jsonl, memberships.jsonl and api-keys.jsonl. Content is in the field text, or in base64 if it is " +
		"not UTF-8. The archive has no messages. With --internal, it also has journals, and the payloads of tasks that were " +
		"only shown to the user."
}

// Run exports a user. It overwrites no file, and removes an incomplete one.
func (c *usersExportCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		if c.File == "-" {
			data, err := c.write(ctx, o, p.stdout)
			warnOfWrongUser(p, data)
			return err
		}
		path := cmp.Or(c.File, url.PathEscape(strings.NewReplacer("::", "-", "#", "-").Replace(c.User))+".zip")
		f, err := os.OpenFile(input.Path(path), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		data, err := c.write(ctx, o, f)
		if err = cmp.Or(err, f.Close()); err != nil {
			return errors.Join(err, os.Remove(f.Name()))
		}
		_, err = fmt.Fprintf(p.stdout, "exported %s to %s\n", describeUserData(data), printable(path))
		warnOfWrongUser(p, data)
		return err
	})
}

func (c *usersExportCmd) write(ctx context.Context, o *operator, to io.Writer) (*adminv1.UserData, error) {
	stream, err := o.ExportUser(ctx, &adminv1.ExportUserRequest{User: c.User, Internal: c.Internal})
	archive, entry := zip.NewWriter(to), io.Discard
	for err == nil {
		var part *adminv1.ExportUserResponse
		if part, err = stream.Recv(); part.GetExported() != nil {
			return part.GetExported(), archive.Close()
		}
		if part.GetPath() != "" {
			entry, err = archive.CreateHeader(&zip.FileHeader{Name: part.GetPath(), Method: zip.Deflate, Modified: time.Now()})
		}
		if err == nil {
			_, err = entry.Write(part.GetData())
		}
	}
	return nil, o.explain(err)
}

func describeUserData(d *adminv1.UserData) string {
	return fmt.Sprintf("%s (calls: %d, files: %d, keys: %d, memberships: %d)", printable(d.GetUser()), d.GetCalls(), d.GetFiles(), d.GetKeys(), d.GetMemberships())
}

// warnOfWrongUser prints the signs that the operator meant another user. d is nil after a failure.
func warnOfWrongUser(p *program, d *adminv1.UserData) {
	if d != nil && d.GetCalls()+d.GetFiles()+d.GetKeys()+d.GetMemberships() == 0 {
		fmt.Fprintf(p.stderr, "gateway: warning: no data was found for %s; the name may be mistyped, or the user already erased\n", printable(d.GetUser()))
	}
	if others := d.GetNamesakes(); len(others) > 0 {
		fmt.Fprintf(p.stderr, "gateway: this does not cover other end users with the same name: %s\n", printable(strings.Join(others, ", ")))
	}
}

type usersEraseCmd struct {
	userArgument
	Keep []string `sep:"none" placeholder:"IMPL" help:"Spare the user's agents of this implementation, such as a ledger. Repeatable."`
	Yes  bool     `help:"Confirm the erasure, which cannot be undone. Without it, the command only names the agents that it would erase."`
	outputFlag
	adminFlags
}

func (*usersEraseCmd) Help() string {
	return "The command revokes the user's credentials and grants, and makes the pending messages from and to her undeliverable. " +
		"It cancels her tasks and calls, their child calls, and the tasks of which she is the viewer, and deletes them with " +
		"their conversations and files. It also deletes her stored keys, progress reports, dead letters and memberships, and " +
		"the data of her own agents. It then lists what remains, and until when.\n\n" +
		"Deleted rows stay readable in the database's free pages. On PostgreSQL, run vacuum full, and the reindex command that " +
		"the list names. The gateway cleans a SQLite file of up to 128 MiB itself. For a larger file, back up and restore, and " +
		"delete the old directory."
}

// Run erases a user, and prints the remaining data. --timeout does not limit the erasure.
func (c *usersEraseCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		if !c.Yes {
			return c.preview(ctx, o)
		}
		r, err := o.EraseUser(ctx, &adminv1.EraseUserRequest{User: c.User, Keep: c.Keep})
		if err != nil {
			return fmt.Errorf("the user is not erased yet: %w", o.explain(err))
		}
		defer warnOfWrongUser(p, r.GetErased())
		if c.Output == "json" {
			return writeJSON(p, object(r))
		}
		fmt.Fprintf(p.stdout, "erased %s%s\n\n", describeUserData(r.GetErased()), listAgents(" with the state of ", r.GetErased().GetAgents()))
		return table(p, c.Output, r.GetRemaining(), []string{"REMAINS", "UNTIL"}, func(d *adminv1.RemainingData) []string {
			return []string{d.GetWhat(), cmp.Or(d.GetUntil(), "about "+time.UnixMilli(d.GetUntilMs()).UTC().Format(time.DateOnly))}
		})
	})
}

// preview returns the error that describes an unconfirmed erasure.
func (c *usersEraseCmd) preview(ctx context.Context, o *operator) error {
	r, err := once(ctx, o, o.PreviewErasure, &adminv1.PreviewErasureRequest{User: c.User, Keep: c.Keep})
	if err != nil {
		return err
	}
	advice := "add --yes to confirm"
	if len(r.GetAgents()) > 0 {
		advice += ", or --keep IMPL to spare an agent"
	}
	return usagef("this would permanently delete the data of %.64q%s%s; %s",
		c.User, listAgents(" with the state of ", r.GetAgents()), listAgents(", and keep that of ", r.GetKept()), advice)
}

// listAgents returns some addresses after an introduction, or nothing if there are none.
func listAgents(introduction string, addresses []string) string {
	if len(addresses) == 0 {
		return ""
	}
	return introduction + printable(strings.Join(addresses, ", "))
}

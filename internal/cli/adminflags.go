package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	grpccredentials "google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// adminFlags select the gateway and the operator's credential.
type adminFlags struct {
	configFlag
	Addr      string `placeholder:"HOST:PORT" help:"gRPC address of any gateway in the deployment, or a comma-separated list to try in order (default: AETHER_ADDR, AETHER_GRPC_ADDR, the data directory's gateway, 127.0.0.1:50051)."`
	Token     string `placeholder:"JWT" help:"An operator token (default: AETHER_TOKEN, else one signed with the key of --config, else the token in the data directory, or one signed with AETHER_JWT_KEY_FILE if that token is missing or rejected)."`
	TokenFile string `placeholder:"FILE" help:"Read the credential from this file, which keeps it out of the process list."`
	DataDir   string `placeholder:"DIR" help:"The data directory of gateway dev (default: .aether)."`
	Timeout   string `placeholder:"DURATION" help:"How long to wait for the gateway (default: 5s)."`
	tlsFlags
	// signer has the key of a participant's command that needs a lookup as an operator. It may be nil.
	signer *clientFlags
	// fileRejected is set once the gateway has rejected the token in the data directory.
	fileRejected bool
}

// outputFlag selects the output format.
type outputFlag struct {
	Output string `default:"table" enum:"table,json" help:"Output format: table, or json (an array of objects)."`
}

// operator is a connection to a gateway's admin service.
type operator struct {
	adminv1.AdminClient
	p    *program
	conn *grpc.ClientConn
	to   *target
	// timeout bounds each call.
	timeout time.Duration
	// cut is the notice to print if --limit has truncated a list.
	cut string
}

// operate connects to the first gateway that responds.
func (f *adminFlags) operate(ctx context.Context, p *program) (*operator, error) {
	as := clientFlags{Addr: f.Addr, Timeout: f.Timeout, keyFlags: keyFlags{DataDir: f.DataDir}}
	t := &target{name: p.name(), keyFrom: as.source(p)}
	var err error
	t.addr, t.from, err = as.address(p)
	if err != nil {
		return nil, err
	}
	timeout, err := as.timeoutOr(cmp.Or(p.defaultTimeout, reachTimeout))
	if err != nil {
		return nil, err
	}
	config, own, err := f.transport(p, t)
	if err != nil {
		return nil, err
	}
	token, err := f.credential(p, t, own)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	addrs := strings.Split(t.addr, ",")
	var failure error
	for i := 0; ; i++ {
		o := &operator{p: p, to: t, timeout: timeout}
		err := o.dial(ctx, addrs[i%len(addrs)], token, client.Transport(addrs[i%len(addrs)], config, f.Plaintext), timeout/time.Duration(len(addrs)))
		if err == nil {
			return o, nil
		}
		// An earlier gateway dev may have left the file in this directory.
		if status.Code(err) == codes.Unauthenticated && t.token == f.operatorFile(p) && f.namesKey(p) && !f.fileRejected {
			f.fileRejected = true
			token, err = f.credential(p, t, own)
			if err != nil {
				return nil, err
			}
			continue
		}
		// The time limit may cut the last attempt short. An earlier one has then found the cause.
		code := status.Code(err)
		if failure == nil || code != codes.DeadlineExceeded {
			failure = err
		}
		if code != codes.Unavailable && code != codes.DeadlineExceeded || !delay.Sleep(ctx, redialPause) {
			return nil, o.explain(failure)
		}
	}
}

// redialPause is the delay between two attempts to reach a gateway.
const redialPause = 200 * time.Millisecond

// credential returns the operator's token, or "" if a certificate replaces it.
func (f *adminFlags) credential(p *program, t *target, certificate bool) (string, error) {
	claims := auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}
	token, from, err := p.givenToken(f.Token, f.TokenFile)
	switch {
	case err != nil:
		return "", err
	case from != "":
		t.token = from
	case certificate:
		t.token = certificateFlag
	case f.signer != nil:
		t.token = f.signer.source(p)
		return f.signer.mint(p, claims)
	case len(p.config.JWT.KeyFiles) > 0:
		t.token = configSource
		return (&clientFlags{}).mint(p, claims)
	default:
		token, err = app.ReadToken(f.operatorFile(p))
		if (err != nil || f.fileRejected) && f.namesKey(p) {
			t.token = t.keyFrom
			return (&clientFlags{}).mint(p, claims)
		}
		if err != nil {
			return "", fmt.Errorf("no operator credential: pass --token or --config, set AETHER_TOKEN, or point --data-dir at the data directory of gateway dev; `%s token "+
				"create --kind operator` creates one with the gateway's key", t.name)
		}
		t.token = f.operatorFile(p)
	}
	return bareToken(token), nil
}

// operatorFile returns the path at which gateway dev keeps an operator's token.
func (f *adminFlags) operatorFile(p *program) string {
	return filepath.Join((&keyFlags{DataDir: f.DataDir}).dataDir(p), devOperatorFile)
}

// namesKey reports whether the environment names a signing key that --data-dir does not override.
func (f *adminFlags) namesKey(p *program) bool {
	return f.DataDir == "" && p.getenv("AETHER_JWT_KEY_FILE") != ""
}

// dial connects to one gateway and checks that it accepts the credential.
func (o *operator) dial(ctx context.Context, addr, token string, transport grpccredentials.TransportCredentials, timeout time.Duration) error {
	identified := func(ctx context.Context) context.Context {
		if token == "" {
			return ctx
		}
		return metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
	}
	conn, err := grpc.NewClient(addr,
		grpc.WithTransportCredentials(transport), grpc.WithDisableServiceConfig(),
		grpc.WithUserAgent("gateway-cli/"+version.Version()),
		grpc.WithUnaryInterceptor(func(ctx context.Context, method string, req, reply any, c *grpc.ClientConn, call grpc.UnaryInvoker, opts ...grpc.CallOption) error {
			return call(identified(ctx), method, req, reply, c, opts...)
		}),
		grpc.WithStreamInterceptor(func(ctx context.Context, desc *grpc.StreamDesc, c *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
			return open(identified(ctx), desc, c, method, opts...)
		}),
	)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	c := adminv1.NewAdminClient(conn)
	if _, err := c.ServerInfo(ctx, &adminv1.ServerInfoRequest{}); err != nil {
		_ = conn.Close()
		return err
	}
	o.AdminClient, o.conn = c, conn
	return nil
}

func (o *operator) close() { _ = o.conn.Close() }

// explain adds advice to the error of a call.
func (o *operator) explain(err error) error {
	st, ok := status.FromError(err)
	if !ok {
		return err
	}
	create := "`" + o.to.name + " token create --kind operator`"
	todo, text := "", st.Message()
	switch st.Code() {
	case codes.Unauthenticated:
		todo = "the credential from " + o.to.token + " was rejected by the gateway at " + o.to.place() + ": " + create + " with the gateway's key creates a new one" + o.unset()
	case codes.PermissionDenied:
		if strings.Contains(st.Message(), wireerr.PhraseNeedsOperator) {
			todo = "the credential from " + o.to.token + " is not an operator credential: " + create + " with the gateway's key creates one" + o.unset()
		}
	case codes.Unavailable:
		if answer, ok := strings.CutPrefix(text, "unexpected HTTP status code received from server: "); ok {
			// This is a load balancer's response. Its HTML page follows the semicolon.
			answer, _, _ = strings.Cut(answer, ";")
			text = "the load balancer at " + o.to.place() + " has no ready gateway: " + answer
			todo = "check /readyz on a gateway's ops port, and its log; to bypass the load balancer, pass a gateway's address with --addr"
		} else if text == ops.NotGRPC {
			todo = o.to.wrongPort()
		} else if closedInHandshake(st.Message()) {
			todo = "if the gateway at " + o.to.place() + " uses TLS, pass its CA certificate with --ca or AETHER_CA"
		} else if dialFailed(st.Message()) {
			todo = "is a gateway running at " + o.to.place() + "? " + o.to.howToStart() + ", or set another address with --addr or AETHER_ADDR"
		}
	case codes.DeadlineExceeded:
		todo = "the gateway at " + o.to.place() + " did not respond within " + o.timeout.String() + "; raise --timeout to wait longer"
	case codes.Unimplemented:
		todo = "the gateway at " + o.to.place() + " does not support this command: its version differs from this program's"
	}
	if todo != "" {
		text += "\n" + todo
	}
	if st.Code() == codes.InvalidArgument {
		return usageError{text}
	}
	if st.Code() == codes.NotFound {
		return notFoundError(text)
	}
	return errors.New(text)
}

// unset returns advice for an environment variable that was meant for another command.
func (o *operator) unset() string {
	if o.to.token != "AETHER_TOKEN" {
		return ""
	}
	return ", or `unset AETHER_TOKEN` to use the token in the data directory"
}

// once makes one call within the timeout.
func once[Q, R any](ctx context.Context, o *operator, call func(context.Context, Q, ...grpc.CallOption) (R, error), request Q) (R, error) {
	ctx, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	response, err := call(ctx, request)
	if err != nil {
		return response, o.explain(err)
	}
	return response, nil
}

// with connects to a gateway and runs do until it returns or a signal arrives.
func (f *adminFlags) with(p *program, do func(context.Context, *operator) error) error {
	ctx, cancel := p.untilSignal()
	defer cancel()
	o, err := f.operate(ctx, p)
	if err != nil {
		return err
	}
	defer o.close()
	err = do(ctx, o)
	fmt.Fprint(p.stderr, o.cut) // after the list, where it stays on the screen
	return err
}

// ended returns the error of a command whose stream has ended, or nil if the user ended it.
func (o *operator) ended(ctx context.Context, err error) error {
	switch {
	case errors.Is(context.Cause(ctx), errInterrupted):
		return nil
	case errors.Is(err, io.EOF):
		return errors.New("the gateway closed the stream")
	}
	return o.explain(err)
}

// incomplete warns about the gateways that did not respond. It fails the command, because the
// output is partial.
func (o *operator) incomplete(unanswered []string) error {
	if len(unanswered) == 0 {
		return nil
	}
	fmt.Fprintf(o.p.stderr, "gateway: incomplete result: no response from %s; if a gateway just crashed, retry in 5 s\n", strings.Join(unanswered, ", "))
	return silentError{}
}

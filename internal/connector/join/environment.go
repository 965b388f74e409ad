package join

import (
	"cmp"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// inherited are the only variables of Aether that a command gets. None holds or locates a secret.
var inherited = []string{
	"AETHER_ADDR", "AETHER_URL", "AETHER_CA", "AETHER_IDENTITY", "AETHER_WORKSPACE", "AETHER_IMPLEMENTATION", "AETHER_SPECIFIER",
}

// librarySecrets matches the variables from which the gateway's libraries read secrets. They are the
// gateway's only in an environment that names its database; elsewhere they are the command's own.
var librarySecrets = regexp.MustCompile(`^(PG(PASSWORD|PASSFILE|SERVICEFILE|SSLKEY|SSLPASSWORD)|OTEL_EXPORTER_OTLP_(TRACES_)?(HEADERS|CLIENT_KEY))$`)

// secretReferences matches the parts of a setting in which a reference to a variable stands for a
// secret: the whole value, the user information of a URL, and a password parameter.
var secretReferences = regexp.MustCompile(`^\W*\$\{?\w+(:-[^}]*)?\}?\W*$|://[^/]*@|(?i:password)=[^&\s]*`)

// awsKey are the variables of an AWS access key. They are withheld together, because AWS's libraries
// fail on a part of a key instead of looking for another one.
var awsKey = []string{"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"}

// minSecret is the length from which a copy of a credential is no coincidence.
const minSecret = 16

// CommandEnv returns the environment for a command: environ without the secrets of the gateway and the
// connector. It withholds every variable of Aether that is not known to be harmless, so it also covers a
// new setting. It further withholds the variables from which those take a secret, and copies of
// credential, which may be empty. So may filesURL, the file store of the gateway's configuration file.
// The variables in pass stay. The result is never nil, because that would select the whole environment.
func CommandEnv(environ []string, credential, filesURL string, pass []string) []string {
	withheld, secrets, ofGateway := map[string]bool{}, []string{credential}, false
	for _, entry := range environ {
		name, value, _ := strings.Cut(entry, "=")
		// An environment file may leave a byte order mark or a space in a name.
		plain := strings.ToUpper(strings.TrimLeft(name, "\ufeff \t"))
		if !strings.HasPrefix(plain, "AETHER_") || slices.Contains(inherited, name) || slices.Contains(pass, name) {
			continue
		}
		withheld[name], ofGateway = true, ofGateway || strings.HasPrefix(plain, "AETHER_POSTGRES_")
		if strings.HasSuffix(plain, "_TOKEN") || strings.Contains(value, "://") && strings.Contains(value, "@") {
			secrets = append(secrets, value)
		}
		if !strings.HasSuffix(plain, "_URL") && !strings.HasSuffix(plain, "_FILE") {
			continue
		}
		for _, part := range secretReferences.FindAllString(value, -1) {
			os.Expand(part, func(reference string) string {
				name, _, _ := strings.Cut(reference, ":-")
				withheld[name] = name != "USER"
				return ""
			})
		}
	}
	if secret, used := fileStoreSecret(environ, filesURL); used {
		for _, name := range awsKey {
			withheld[name] = true
		}
		secrets = append(secrets, secret)
	}
	return slices.DeleteFunc(append([]string{}, environ...), func(entry string) bool {
		name, value, _ := strings.Cut(entry, "=")
		copies := func(secret string) bool { return len(secret) >= minSecret && strings.Contains(value, secret) }
		return !slices.Contains(pass, name) && (withheld[name] || ofGateway && librarySecrets.MatchString(name) || slices.ContainsFunc(secrets, copies))
	})
}

// fileStoreSecret returns the secret of the environment's AWS key, and whether the gateway's file store
// uses that key. Otherwise the key is the command's own, such as for a model.
func fileStoreSecret(env input.Env, configured string) (secret string, used bool) {
	secret = env.Get("AWS_SECRET_ACCESS_KEY")
	location, _ := env.Expand(env.Get("AETHER_FILES_URL")) // an unset reference stays as it is
	location = cmp.Or(location, configured)
	if !strings.HasPrefix(strings.ToLower(location), "s3:") {
		return secret, false
	}
	u, err := url.Parse(location)
	switch {
	case err != nil:
		return secret, true
	case u.User != nil:
		password, _ := u.User.Password()
		return secret, password == secret
	}
	return secret, !u.Query().Has("credentials")
}

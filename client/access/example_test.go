package access_test

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/client/access"
)

// signedInUser stands for your own sign-in, such as the lookup of a session cookie.
func signedInUser(*http.Request) (user string, ok bool) { return "", false }

// A backend gives each signed-in user a short-lived token, with which her page connects to the gateway.
func ExampleIssuer_Sign() {
	issuer, err := access.FromEnvironment()
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("POST /token", func(w http.ResponseWriter, r *http.Request) {
		user, ok := signedInUser(r)
		if !ok {
			http.Error(w, "sign in first", http.StatusUnauthorized)
			return
		}
		token, err := issuer.Sign(access.Claims{Kind: "user", User: user, Workspaces: []string{"shop"}}, 10*time.Minute)
		if err != nil {
			http.Error(w, "no token can be signed for this user", http.StatusInternalServerError)
			return
		}
		fmt.Fprint(w, token)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:3000", nil))
}

// A backend lets Ada send to the agent of her team, which the gateway's auth.user_agents leaves out.
func ExampleIssuer_Allow() {
	issuer, err := access.FromEnvironment()
	if err != nil {
		log.Fatal(err)
	}
	err = issuer.Allow(context.Background(), "ada", "ag::shop::team::acme")
	if err != nil {
		log.Fatal(err)
	}
}

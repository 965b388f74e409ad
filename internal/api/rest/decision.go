package rest

import (
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type decision struct {
	Status     string    `json:"status" enum:"open,answered,closed" doc:"A closed question has no reply: it was withdrawn or reassigned, or has expired."`
	By         string    `json:"by,omitempty" doc:"Who has replied."`
	Choice     string    `json:"choice,omitempty" doc:"The reply, if the question has choices."`
	AnsweredAt time.Time `json:"answered_at,omitzero" required:"false"`
}

func (r *request) getDecision() error {
	named, ok := httpapi.ParseQuestionID(r.text(questionParam))
	if !ok {
		return wireerr.InvalidField(questionParam.name, "it is not the id of a question")
	}
	found, err := r.caller.Decision(r.Context(), r.text(callParam), named.Question, named.QuestionToken)
	if err != nil {
		return err
	}
	view := decision{Status: "closed", By: found.By, Choice: found.Choice, AnsweredAt: found.At.UTC()}
	switch {
	case found.Open:
		view.Status = "open"
	case !found.At.IsZero():
		view.Status = "answered"
	}
	httpapi.WriteJSON(r.w, http.StatusOK, view)
	return nil
}

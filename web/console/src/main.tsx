import "./style.css";
import "./views.css";
import "./chat.css";
import { render } from "preact";
import { App, applyTheme } from "./app.tsx";
import { takeLink } from "./credentials.ts";
import { finishSignIn } from "./oidc.ts";

applyTheme();
const root = document.getElementById("app");
if (root) render(<App link={takeLink()} signingIn={finishSignIn()} />, root);

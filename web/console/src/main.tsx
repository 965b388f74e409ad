import "./style.css";
import "./views.css";
import { render } from "preact";
import { App, applyTheme } from "./app.tsx";
import { takeLink } from "./credentials.ts";

applyTheme();
const root = document.getElementById("app");
if (root) render(<App link={takeLink()} />, root);

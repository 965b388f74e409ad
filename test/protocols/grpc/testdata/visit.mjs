// Loads a page in Chromium, and answers its prompt with AETHER_TOKEN. It prints the page's console, and
// the status of each response.
import { chromium } from "playwright-core";

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell",
  args: ["--disable-gpu", "--disable-quic", "--disable-background-networking"],
});
const page = await browser.newPage();
page.on("dialog", (dialog) => dialog.accept(process.env.AETHER_TOKEN));
page.on("console", (message) => console.log("console:", message.text()));
page.on("pageerror", (error) => console.log("error:", error));
page.on("response", (response) => console.log(response.url(), response.status()));
await page.goto(process.argv[2]);

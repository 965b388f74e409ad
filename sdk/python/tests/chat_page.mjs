// Does in Chromium what docs/build/chat.md tells its reader to do. The argument is the page's URL.
import { chromium } from "playwright-core";

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell",
  args: ["--disable-gpu"],
});
try {
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await page.goto(process.argv[2]);
  await page.getByLabel("Message").fill("40 EUR");
  await page.getByRole("button", { name: "Send" }).click();
  await page.getByText("Refund 40 EUR?").waitFor();
  await page.reload();
  await page.getByRole("button", { name: "no" }).waitFor();
  await page.getByLabel("Message").fill("maybe");
  await page.getByRole("button", { name: "Send" }).click();
  await page.getByText("one of the choices").waitFor();
  await page.getByRole("button", { name: "yes" }).click();
  console.log(await page.getByText("I have").textContent());
} finally {
  await browser.close();
}
